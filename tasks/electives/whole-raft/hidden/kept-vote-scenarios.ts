// A vote lasts for its whole term, whatever happens to the voter. Two things usually hide a forgotten vote: the
// winner's no-op makes the voter's log too new for a rival, and the rival soon leaves the term. So here the voters lag
// too far behind to accept the no-op, and the rival is paused just before its candidacy. Only the checkers judge the
// votes.

import { wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { largeValue, WRITES_PER_SNAPSHOT } from './calls.ts';
import { Driver, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, fastCluster, Gate, scripted, TIMEOUT_MS, type Envelope } from './scenarios.ts';

const VOTERS: readonly NodeId[] = ['S4', 'S5'];
/** A leader with CheckQuorum usually steps down within this time. */
const RESIGNATION_MS = 1000;

interface Election {
  readonly d: Driver;
  readonly gate: Gate;
  /** The leader of the term before. */
  readonly old: NodeId;
  readonly winner: NodeId;
  /** The first messages of each leader to the voters. */
  readonly heartbeats: Readonly<Record<'old' | 'winner', readonly Envelope[]>>;
}

/** Each begins and ends with a closed gate. */
const interludes = {
  'hear from the winner': ({ gate, heartbeats }) => gate.deliver(heartbeats.winner),
  'hear from the former leader': ({ gate, heartbeats }) => gate.deliver(heartbeats.old),
  restart: ({ d }) => d.reboot(VOTERS),
  *'may begin a pre-vote'({ d }) {
    // Without pre-vote, a timeout ends the term.
    if (!d.usesPreVote) return;
    const silent = new Set(VOTERS);
    yield* d.waitForSender((server) => silent.delete(server) && silent.size === 0, TIMEOUT_MS);
  },
  *'reach the winner'({ d, gate, winner, heartbeats }) {
    yield* d.inject('resume', [winner]);
    for (const voter of VOTERS) {
      const sent = yield* gate.take(voter, [winner], ANSWER_MS);
      yield* gate.deliver(sent.slice(-1));
    }
    const answers = yield* gate.take(winner, VOTERS);
    yield* d.inject('pause', [winner]);
    // A heartbeat would end a pre-vote before its refusal arrives.
    yield* gate.deliver(answers.filter(({ label }) => !heartbeats.winner.some((one) => one.label === label)));
  },
  *'get a snapshot'({ d, gate, winner }) {
    const isBehind = (server: NodeId): boolean => d.status(server).lastApplied === 0;
    yield* gate.link(winner, VOTERS, (to) => to === winner || isBehind(to));
    yield* d.inject('resume', [winner]);
    d.assume('the voters caught up', yield* d.waitFor(() => !VOTERS.some(isBehind), TIMEOUT_MS));
    yield* gate.close();
    yield wait(ANSWER_MS);
  },
  *'leave the winner without answers'({ d, old, winner }) {
    yield* d.inject('pause', VOTERS);
    yield* d.inject('resume', [old, winner]);
    yield* d.waitFor(() => !d.status(old).isLeader && !d.status(winner).isLeader, RESIGNATION_MS);
  },
} satisfies Record<string, (election: Election) => Steps>;

/** Pauses the rival so that it becomes a candidate when it resumes. With pre-vote, the answers then wait for it. */
function* prepareRival(d: Driver, gate: Gate, rival: NodeId): Steps {
  if (!d.usesPreVote) return yield* d.inject('pause', [rival]);
  yield* gate.take(rival, VOTERS);
  yield* d.inject('resume', VOTERS);
  const requests = yield* gate.take(rival, VOTERS, TIMEOUT_MS);
  yield* d.inject('pause', [rival]);
  yield* gate.link(rival, VOTERS);
  yield* gate.deliver(requests);
}

/** Returns whether the candidate has won. The voters hear nothing from it afterwards. */
function* win(d: Driver, gate: Gate, candidate: NodeId): Steps<boolean> {
  yield* gate.take(candidate, VOTERS);
  yield* gate.link(candidate, VOTERS, () => !d.status(candidate).isLeader);
  yield* d.inject('resume', [candidate]);
  yield* d.waitForSender((server) => server === candidate, TIMEOUT_MS);
  yield* d.inject('resume', VOTERS);
  const hasWon = yield* d.waitFor(() => d.status(candidate).isLeader, TIMEOUT_MS);
  yield* gate.close();
  return hasWon === true;
}

/** S4 and S5 vote for the winner and go through `events`. A rival then asks them for a vote in the same term. */
export function keptVotes(...events: readonly (keyof typeof interludes)[]): Scenario {
  const name = `two servers vote, ${events.join(', ')}, and then a second candidate runs in that term`;
  const tags = events.includes('restart') && !events.includes('get a snapshot') ? ['restart-after-vote'] : [];
  return scripted(name, { ...fastCluster, servers: 5, tags }, function* (d) {
    const gate = new Gate();
    const group = d.except(...VOTERS);
    yield* d.inject('pause', VOTERS);
    yield* gate.admit((from, to) => group.includes(from) && group.includes(to));
    const old = yield* d.requireStableLeader(group);
    const [winner, rival] = d.except(old, ...VOTERS) as [NodeId, NodeId];
    const oldHeartbeats = (yield* gate.take(old, VOTERS)).slice(0, 4 * VOTERS.length);
    if (events.includes('get a snapshot')) {
      yield* d.submit(old, WRITES_PER_SNAPSHOT, largeValue);
      yield* d.requireCommit(group, 0);
      yield* d.requireCaughtUp(group);
    }
    yield* gate.close();
    yield wait(ANSWER_MS);
    yield* d.inject('pause', [old, winner]);
    yield* prepareRival(d, gate, rival);
    if (!d.assume('the first candidate won', yield* win(d, gate, winner))) return;
    const { term } = d.status(winner);
    const heartbeats = { old: oldHeartbeats, winner: yield* gate.take(winner, VOTERS, TIMEOUT_MS) };
    yield* d.inject('pause', [winner]);
    for (const event of events) yield* interludes[event]({ d, gate, old, winner, heartbeats });
    yield* gate.link(
      rival,
      d.servers.filter((server) => !d.status(server).isLeader),
    );
    yield* d.keepDuplicates([rival]);
    // A rival that counts ticks still has its timeout ahead, and the voters must not use up theirs meanwhile.
    const running = events.includes('leave the winner without answers') ? [] : VOTERS;
    yield* d.inject('pause', running);
    yield* d.inject('resume', [rival]);
    d.assume('the rival reached that term', yield* d.waitFor(() => d.status(rival).term === term, TIMEOUT_MS));
    yield* d.inject('resume', running);
    yield wait(2 * ANSWER_MS);
    yield* d.deliverHeld('oldest-first');
    yield wait(ANSWER_MS);
  });
}
