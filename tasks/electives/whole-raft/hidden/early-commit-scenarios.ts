// A leader that commits too early is usually saved by its next message, which is already on its way. Here the follower
// that it needs gets one message at a time, and the leader is replaced as soon as it applies an entry.

import { connect, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, ELECTION_MS, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, fastCluster, Gate, scripted } from './scenarios.ts';

/** Longer than the time between two heartbeats. */
const SILENCE_MS = 1000;
/** Enough to send a backlog to a follower, but too short for CheckQuorum to end the leadership. */
const BACKLOG_MS = 80;
const MESSAGES_MAX = 20;

/**
 * Returns once the leader has applied an entry, or after `MESSAGES_MAX` messages. The remaining ones are lost. A leader
 * that works in ticks needs `pauseMs` to act on an answer before the next message arrives.
 */
function* replicateSingly(d: Driver, leader: NodeId, follower: NodeId, pauseMs = 0): Steps {
  const gate = new Gate();
  const { lastApplied } = d.status(leader);
  const isWaiting = (): boolean => d.status(leader).isLeader && d.status(leader).lastApplied === lastApplied;
  yield* gate.admit((from, to) => from !== leader || to !== follower);
  const queue = yield* gate.take(leader, [follower], SILENCE_MS);
  for (let count = 0; count < MESSAGES_MAX && isWaiting(); count++) {
    const envelope = queue.shift();
    if (!envelope) break;
    const startMs = d.run.now();
    yield { do: 'deliver', envelope };
    yield* d.waitFor(() => d.hasHeard(leader, follower, startMs + 1), ANSWER_MS);
    if (pauseMs > 0) yield* d.waitFor(() => !isWaiting(), pauseMs);
    queue.push(...(yield* gate.take(leader, [follower], queue.length === 0 ? SILENCE_MS : 0)));
  }
  yield* gate.admit(() => true);
}

/**
 * Lets another majority fill the indices that the leader has applied. It requires no progress, because the logs are
 * long.
 */
function* takeOver(d: Driver, leader: NodeId, group: readonly NodeId[]): Steps {
  const { lastApplied } = d.status(leader);
  yield connect(group);
  yield* d.inject('pause', d.except(...group));
  yield* d.inject('resume', group);
  const successor = yield* d.waitFor(() => d.settledLeaderOf(group), ELECTION_MS);
  d.assume('another majority elected a leader', successor);
  if (successor === undefined) return;
  yield* d.submit(successor);
  yield* d.waitFor(() => d.status(successor).lastApplied >= lastApplied, ELECTION_MS);
}

/** Five servers, of which only `leader` and `witness` run. */
type Roles = Readonly<Record<'old' | 'leader' | 'witness' | 'voter' | 'absent', NodeId>>;

/**
 * Gives a new leader and its witness `count` uncommitted entries of the old leader. The new leader's next entry then
 * conflicts with the entries that only the old leader has.
 */
function* shareEntries(d: Driver, count: number): Steps<Roles | undefined> {
  const old = yield* d.requireCommit(d.servers, 0);
  const [leader, witness, voter, absent] = d.except(old) as [NodeId, NodeId, NodeId, NodeId];
  yield connect([old, leader]);
  yield* d.inject('pause', [witness, voter, absent]);
  yield* d.submit(old, count);
  yield wait(BACKLOG_MS);
  yield connect();
  yield* d.submit(old, 3);
  yield wait(ANSWER_MS);
  yield* d.inject('pause', [old]);
  if (!d.assume('the follower with the entries was elected', yield* d.elect(leader, [witness, voter])))
    return undefined;
  yield connect([leader, witness]);
  yield* d.inject('pause', [voter]);
  yield* d.submit(leader);
  yield wait(BACKLOG_MS);
  return { old, leader, witness, voter, absent };
}

/** The old leader completes the majority. */
function* repairSingly(d: Driver, { old, leader, witness, voter, absent }: Roles, pauseMs = 0): Steps {
  yield connect([leader, witness], [leader, old]);
  yield* d.inject('resume', [old]);
  yield* replicateSingly(d, leader, old, pauseMs);
  yield* takeOver(d, leader, [old, voter, absent]);
}

/** If the shared entries fill a message, the follower accepts one that ends before its conflicting entries. */
export function conflictAfterSharedEntries(count: number): Scenario {
  const name = `a new leader needs a follower that has ${count} of its uncommitted entries, followed by conflicting ones`;
  return scripted(name, { ...fastCluster, servers: 5 }, function* (d) {
    const roles = yield* shareEntries(d, count);
    if (roles) yield* repairSingly(d, roles);
  });
}

/** Without pipelining, only a leader whose first message lies beyond the conflict backs up over the shared entries. */
export function conflictTwoTermsAgo(count: number): Scenario {
  const name = `a leader needs a follower that has ${count} of its uncommitted entries, and conflicting ones from two terms ago`;
  return scripted(name, { ...fastCluster, servers: 5 }, function* (d) {
    const roles = yield* shareEntries(d, count);
    if (!roles) return;
    const { leader: witness, witness: leader, voter, absent } = roles;
    yield* d.inject('pause', [witness]);
    if (!d.assume('a third leader was elected', yield* d.elect(leader, [voter, absent]))) return;
    yield connect([leader, witness]);
    yield* d.inject('pause', [voter, absent]);
    yield* d.inject('resume', [witness]);
    yield* d.submit(leader);
    yield wait(BACKLOG_MS);
    yield* repairSingly(d, { ...roles, leader, witness }, ANSWER_MS);
  });
}

/** If the old entries fill a message, the follower acknowledges some of them before it has the leader's no-op. */
export function figure8Singly(count: number, pauseMs = 0): Scenario {
  const name = `Figure 8: a leader returns with ${count} uncommitted entries, and its messages arrive one at a time${pauseMs > 0 ? ', with pauses' : ''}`;
  return scripted(name, { ...fastCluster, tags: ['figure-8'] }, function* (d) {
    const first = yield* d.requireCommit(d.servers, 0);
    yield connect(d.except(first));
    yield* d.submit(first, count);
    const second = yield* d.requireLeader(d.except(first));
    const [third] = d.except(first, second) as [NodeId];
    const { term } = d.status(second);
    yield connect([first, third]);
    yield* d.submit(second);
    const leadsAgain = (): boolean => d.status(first).isLeader && d.status(first).term > term;
    if (!d.assume('the first leader was elected again', yield* d.waitFor(leadsAgain, ELECTION_MS))) return;
    yield* replicateSingly(d, first, third, pauseMs);
    yield* takeOver(d, first, [second, third]);
  });
}
