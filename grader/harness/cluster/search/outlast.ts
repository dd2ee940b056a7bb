import { shuffled } from '../../kernel/random.ts';
import type { NodeId } from '../../node/node.ts';
import type { PendingEvent } from '../fleet-environment.ts';
import { isExecution } from '../hosted-node.ts';
import { awaitLeader, bringBack, leaveOut, replaceLeader, settleElection, spareBeside } from './change-round.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS, type Phase } from './phase.ts';
import { probeFormerLeaders, probeProgress } from './probes.ts';
import type { Held } from './search-target.ts';
import type { Steps } from './steered-cluster.ts';

/*
 * Random faults rarely let a write, a call or a message outlast an election. Code that keeps something across a round
 * (a term, ballot, view or height) then never meets the new round with it.
 *
 * A run holds one kind of event at one server, ends one or two rounds, and releases the events at a moment when they
 * can do harm. Then a bare quorum with that server must make progress.
 */

export function* outlastRounds(phase: Phase, held: Held, seed: number): Steps {
  const { cluster, random } = phase;
  const isPartitioned = phase.hasLeaders && cluster.outsidersRun;
  // Four consecutive seeds have all combinations.
  const hasSecondChange = seed % 4 < 2;
  const interruptsTakeover = isPartitioned && (seed + 1) % 4 < 2;
  let first = yield* awaitLeader(phase);
  yield* phase.decide(1);
  if (interruptsTakeover) first = yield* beginTakeover(phase);
  const delayedServer =
    first !== undefined && (interruptsTakeover || random.chance(0.7)) ? first : random.pick(cluster.servers);
  let isFirstRound = true;
  // A disk and a state machine work in order, so whatever follows the held event waits too.
  const holdsLaterEvents = held === 'write' || held === 'execution';
  const earlier = new Set<PendingEvent>();
  yield* cluster.hold((pending) => {
    if ((holdsLaterEvents || isFirstRound) && isHeld(pending, held, delayedServer)) earlier.add(pending);
    return earlier.has(pending);
  });
  if (interruptsTakeover) yield* settleElection(phase);
  else yield* leaveWorkUnfinished(phase, isPartitioned ? first : undefined);
  yield* replaceLeader(phase, undefined, isPartitioned && random.chance(0.4));
  isFirstRound = false;
  yield* settleElection(phase);
  // A server sends nothing while it waits for a write, so it couldn't lead again.
  const releasesEarly = !hasSecondChange || (held === 'write' && delayedServer === first);
  yield* dependOnFormerLeader(phase, first);
  if (releasesEarly) yield* releaseDuringWork(phase, held);
  // Without the write, there may be no majority.
  else if (held !== 'write') yield* phase.decide(random.between(1, 2));
  if (hasSecondChange) {
    yield* bringBack(phase, first);
    yield* releasesEarly ? phase.decide(2) : releaseDuringWork(phase, held);
  }
  const others = [...shuffled(cluster.group, random), ...cluster.servers];
  yield* cluster.switchTo(
    cluster.bareQuorumOf([...new Set([delayedServer, cluster.leader ?? delayedServer, ...others])]),
  );
  yield* probeProgress(phase);
}

/** Elects a leader that must first repair some of its peers, and returns it. */
function* beginTakeover(phase: Phase): Steps<NodeId | undefined> {
  const { cluster } = phase;
  const { leader } = cluster;
  const behind = spareBeside(phase, leader);
  yield* leaveOut(phase, behind);
  yield* phase.decide(2);
  yield* replaceLeader(phase, cluster.except(leader, ...behind)[0]);
  return cluster.leader;
}

/** Submits requests. Those of `leader` reach all of its peers, one, or none. */
function* leaveWorkUnfinished(phase: Phase, leader: NodeId | undefined): Steps {
  const { cluster, random } = phase;
  if (leader !== undefined) {
    const peers = shuffled(cluster.except(leader), random);
    const missed = peers.slice(random.pick([0, 0, 1, peers.length]));
    cluster.route = ({ from, to }) => (missed.includes(from) || missed.includes(to) ? 'lost' : 'delivered');
  }
  yield* phase.submit(random.between(1, 4));
  yield { do: 'wait', ms: random.pick([ROUND_TRIP_MS, HEARTBEAT_MS]) };
}

/** Lets the new leader decide other values, and then makes it need the former leader for a quorum. */
function* dependOnFormerLeader(phase: Phase, former: NodeId | undefined): Steps {
  const { cluster, random } = phase;
  const { leader } = cluster;
  if (random.chance(0.5)) {
    yield* phase.decide(random.between(1, 2));
    yield* probeFormerLeaders(phase);
  }
  yield* leaveOut(phase, leader === undefined || leader === former ? [] : spareBeside(phase, leader, former));
}

/** Releases the held events while new requests are under way, or right after they are decided. */
function* releaseDuringWork(phase: Phase, held: Held): Steps {
  const { cluster, random } = phase;
  const count = random.between(1, 3);
  if (held !== 'write' && random.chance(0.4)) yield* phase.decide(count);
  else {
    yield* phase.submit(count);
    yield { do: 'wait', ms: random.pick([0, ROUND_TRIP_MS, HEARTBEAT_MS]) };
  }
  yield* cluster.hold();
  yield* phase.decide(1);
}

function isHeld(pending: PendingEvent, held: Held, server: NodeId): boolean {
  if (pending.kind === 'envelope') {
    const { from, to } = pending.envelope;
    return held === 'incoming' ? to === server : held === 'outgoing' && from === server;
  }
  if (pending.node.id !== server) return false;
  if (pending.kind === 'written') return held === 'write';
  return held === (pending.kind === 'timer' && isExecution(pending.name) ? 'execution' : 'timer');
}
