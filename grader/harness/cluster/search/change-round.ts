import { shuffled } from '../../kernel/random.ts';
import type { NodeId } from '../../node/node.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS, type Phase } from './phase.ts';
import { SILENCE_MS_MAX, type Steps } from './steered-cluster.ts';

// A round is a term, ballot, view or height. Each wait may run out, because held events may prevent what it waits for.

const EVENTS_PER_MEMBER_MAX = 150;
/** How long a candidate that has lost may try alone, and then how long all members may try. */
const ELECTION_MS = { alone: 700, together: 1500 } as const;

/**
 * Lets `group` run until a later round has begun and, if the protocol has leaders, has one. The `candidates` campaign
 * at the same time, and the first of them may try again before the others do.
 */
export function* changeRound(phase: Phase, group: readonly NodeId[], candidates: readonly NodeId[]): Steps {
  const { cluster, target } = phase;
  const { endedBy = 'partition' } = target;
  const round = cluster.highestTerm;
  const hasLeader = (): boolean => cluster.leader !== undefined && cluster.reportOf(cluster.leader).term > round;
  yield* cluster.switchTo(group);
  if (endedBy === 'partition') return yield* elect(phase, candidates, hasLeader);
  if (endedBy === 'retry') yield* phase.hurryClients();
  // Backups suspect their primary only while a request waits.
  yield* phase.submit(1);
  yield* cluster.waitUntil(endedBy === 'pause' ? hasLeader : () => cluster.highestTerm > round, EVENTS_PER_MEMBER_MAX);
}

/** Lets the candidates time out, and then delivers their requests in any order. The other members' timers are delayed. */
export function* campaign({ cluster, random }: Phase, candidates: readonly NodeId[]): Steps {
  cluster.delayed.length = 0;
  cluster.route = ({ from }) => (cluster.reportOf(from).isLeader ? 'lost' : 'delayed');
  for (const candidate of candidates) {
    // Replies to earlier messages must not be taken for a campaign.
    yield* cluster.wake([]);
    yield { do: 'wait', ms: ROUND_TRIP_MS };
    const earlier = cluster.delayed.length;
    const campaigns = (): boolean => cluster.delayed.some(({ from }, i) => i >= earlier && from === candidate);
    yield* cluster.wake([candidate]);
    yield* cluster.waitUntil(campaigns, EVENTS_PER_MEMBER_MAX, SILENCE_MS_MAX);
  }
  // The rest of the last broadcast is still on its way.
  yield* cluster.wake([]);
  yield { do: 'wait', ms: ROUND_TRIP_MS >> 1 };
  cluster.route = () => 'delivered';
  for (const envelope of shuffled(cluster.delayed.splice(0), random)) yield { do: 'deliver', envelope };
}

/** Returns at the moment of the victory. The other members' timers stay delayed until `settleElection`. */
function* elect(phase: Phase, candidates: readonly NodeId[], hasLeader: () => boolean): Steps {
  const { cluster } = phase;
  yield* campaign(phase, candidates);
  const turns = [
    [candidates.slice(0, 1), HEARTBEAT_MS + ELECTION_MS.alone],
    [cluster.group, ELECTION_MS.together],
  ] as const;
  for (const [awake, withinMs] of turns) {
    yield* cluster.wake(awake);
    yield* cluster.waitUntil(hasLeader, EVENTS_PER_MEMBER_MAX, withinMs);
    if (hasLeader()) break;
  }
  yield* cluster.wake([]);
}

/** Lets the members' timers fire again. Overdue ones would depose a new leader, so its first messages come before them. */
export function* settleElection({ cluster }: Phase): Steps {
  yield { do: 'wait', ms: ROUND_TRIP_MS };
  yield* cluster.wake(cluster.group);
}

/** Runs until the group has a leader, if the protocol has leaders, and returns it. */
export function* awaitLeader(phase: Phase): Steps<NodeId | undefined> {
  const { cluster } = phase;
  if (phase.hasLeaders) yield* cluster.waitUntil(() => cluster.leader !== undefined, EVENTS_PER_MEMBER_MAX);
  return cluster.leader;
}

/** Ends the round. With `informsLeader`, the leader learns of the next from the election, and not from its successor's entries. */
export function* replaceLeader(phase: Phase, candidate?: NodeId, informsLeader = false): Steps {
  const { cluster, random } = phase;
  const others = cluster.except(cluster.leader);
  yield* changeRound(phase, informsLeader ? cluster.servers : others, [candidate ?? random.pick(others)]);
}

/** Ends rounds until the former leader leads again. A protocol without leaders ends one. */
export function* bringBack(phase: Phase, former: NodeId | undefined): Steps {
  const { cluster } = phase;
  for (let left = cluster.servers.length; left > 0; left--) {
    yield* replaceLeader(phase, former === cluster.leader ? undefined : former);
    // It doesn't know yet what its successor has committed.
    if (former !== undefined && cluster.leader === former) yield* phase.target.read?.(former) ?? [];
    yield* settleElection(phase);
    if (cluster.leader === former) return;
    yield* leaveOut(phase, []);
    yield { do: 'wait', ms: HEARTBEAT_MS };
  }
}

/** Lets all other servers run, with their timers. */
export function* leaveOut({ cluster }: Phase, absent: readonly NodeId[]): Steps {
  yield* cluster.switchTo(cluster.except(...absent));
  yield* cluster.wake(cluster.group);
}

/** Returns the servers that a quorum with the needed ones can do without. */
export function spareBeside({ cluster }: Phase, ...needed: readonly (NodeId | undefined)[]): readonly NodeId[] {
  const others = cluster.except(...needed);
  return cluster.except(...cluster.bareQuorumOf([...cluster.except(...others), ...others]));
}
