// Runs in which a leader must repair a follower's log.

import { ask, connect, heal, note, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { largeValue, writeOp, WRITES_PER_SNAPSHOT } from './calls.ts';
import { Driver, ELECTION_MS, PROGRESS_MS, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, CONTACT_MS, fastCluster, scripted, withoutRetries } from './scenarios.ts';

/** Finding the end of a short log can take longer than an election timeout. */
export function missedEntries(count: number): Scenario {
  const options = { ...withoutRetries, network: { delayMsMin: 10, delayMsMax: 10 } };
  return scripted(`a follower misses ${count} entries, and the next leader must find out`, options, function* (d) {
    const leader = yield* d.requireStableLeader();
    const [, behind] = d.except(leader) as [NodeId, NodeId];
    yield connect(d.except(behind));
    yield* d.submit(leader, count - 1);
    yield* d.requireWrites('C1');
    yield* d.requireCaughtUp(d.except(behind));
    yield connect(d.except(leader));
    yield* d.requireCaughtUp(d.except(leader));
  });
}

/** The former leader's minority has uncommitted entries, which a later leader must replace. */
export function divergedLogs(servers: number, uncommitted: number): Scenario {
  const name = `the leader of ${servers} servers appends ${uncommitted} entries without a majority, and returns two terms later`;
  return scripted(name, { ...withoutRetries, servers }, function* (d) {
    const old = yield* d.requireStableLeader();
    yield* d.requireWrites('C1');
    const minority = [old, ...d.except(old).slice(0, (servers >> 1) - 1)];
    const majority = d.except(...minority);
    yield connect(minority, majority);
    yield* d.submit(old, uncommitted);
    const second = yield* d.requireStableLeader(majority);
    yield* d.submit(second, 6);
    yield* d.requireWrites('C2');
    const isReplaced = yield* d.promote(majority.find((server) => server !== second) as NodeId, majority);
    // Pre-vote protects the second leader. `longOldLog` cuts it off instead.
    d.assume('a third leader took over', isReplaced || d.usesPreVote);
    yield heal;
    yield* d.requireCaughtUp();
  });
}

/** Cuts off a leader whose last entries nobody has, and which doesn't know that the others have the earlier ones. */
export function* replacePartlyReplicated(d: Driver): Steps<readonly [old: NodeId, second: NodeId]> {
  const old = yield* d.requireStableLeader();
  yield* d.requireWrites('C1');
  yield { do: 'isolate', node: old, way: 'in' };
  yield* d.submit(old, 20);
  yield wait(60);
  d.assume(
    'the leader reached a follower',
    d.except(old).some((server) => d.hasHeard(server, old, d.run.now() - 60)),
  );
  yield connect(d.except(old));
  yield* d.submit(old, 3);
  const second = yield* d.requireStableLeader(d.except(old));
  yield* d.submit(second);
  d.assume('the second leader applied an entry', yield* d.waitForApply(second, 500));
  return [old, second];
}

/** More than the entries in a message of any usual design. */
const SHARED_MAX = 130;
/** A large entry has the size of at least this many small ones. */
const LARGE_ENTRY_WEIGHT = 10;

/**
 * Commits single entries until the server takes a snapshot, and returns how many small ones it will then keep in its
 * log. A design that counts entries takes it during the small values, and one that measures its log during the large.
 */
function* measureLogCapacity(d: Driver, leader: NodeId, server: NodeId): Steps<number> {
  const hasCaughtUp = (): boolean => d.status(server).lastApplied >= d.status(leader).lastApplied;
  for (let seq = 1; seq <= 2 * WRITES_PER_SNAPSHOT; seq++) {
    const size = d.diskSize(server);
    const largeCount = Math.max(0, seq - WRITES_PER_SNAPSHOT);
    // With a single client, the snapshot is smaller than its entries.
    const message = { ...writeOp(largeCount > 0 ? largeValue(seq) : seq, 'z'), clientId: 'W1', seq };
    yield ask(leader, message);
    yield* d.waitForApply(leader, CONTACT_MS);
    yield* d.waitFor(hasCaughtUp, CONTACT_MS);
    // A status may be ahead of the disk.
    yield wait(ANSWER_MS);
    // Before step 3, nothing is durable.
    if (d.diskSize(server) === size) break;
    if (d.diskSize(server) > size) continue;
    if (largeCount === 0) return d.status(server).lastApplied - 1;
    return Math.min(SHARED_MAX, WRITES_PER_SNAPSHOT + LARGE_ENTRY_WEIGHT * (largeCount - 1));
  }
  return SHARED_MAX;
}

/**
 * A message proves only that the follower's log matches up to the message's last entry. Here a leader backs up too far,
 * and sends a full message that ends before the follower's conflicting entries, although it has committed beyond them.
 *
 * The shared entries must fill a whole message, so more of them test a larger batch size. But a leader that has
 * discarded them sends its snapshot instead. So the script uses as many as the leader keeps in its log.
 */
export const partialMatch = scripted(
  'a former leader has many committed entries and then conflicting ones, and a leader two terms later repairs its log',
  { ...fastCluster, servers: 5 },
  function* (d) {
    const first = yield* d.requireCommit(d.servers, 0);
    const [second, third, voter, absent] = d.except(first) as [NodeId, NodeId, NodeId, NodeId];
    yield* d.inject('pause', [voter, absent]);
    yield connect([first, second, third]);
    const capacity = yield* measureLogCapacity(d, first, third);
    const { lastApplied } = d.status(third);
    yield note(`only ${second} gets the next entries, and nobody gets the last ones`);
    yield connect([first, second]);
    yield* d.inject('pause', [third]);
    yield* d.submit(first, capacity - 1);
    yield wait(CONTACT_MS / 2);
    yield connect();
    yield* d.submit(first, 3);
    yield wait(ANSWER_MS);
    yield* d.inject('pause', [first]);
    if (!d.assume('the follower with the entries was elected', yield* d.elect(second, [third, voter]))) return;
    const hasCommitted = (): boolean => d.status(second).lastApplied > lastApplied;
    // A no-op is enough, and a further entry could cause a snapshot.
    if (!(yield* d.waitFor(hasCommitted, CONTACT_MS))) yield* d.submit(second);
    const hasLearned = (): boolean => hasCommitted() && d.status(third).lastApplied >= d.status(second).lastApplied;
    if (!d.assume('the second leader committed the entries', yield* d.waitFor(hasLearned, PROGRESS_MS))) return;
    yield* d.inject('pause', [second]);
    if (!d.assume('a third leader was elected', yield* d.elect(third, [voter, absent]))) return;
    yield connect([first, third]);
    yield* d.inject('resume', [first]);
    const isRepaired = (): boolean => d.status(first).lastApplied >= d.status(third).lastApplied;
    yield* d.waitFor(() => isRepaired() || !d.status(third).isLeader, ELECTION_MS);
    d.assume('the third leader repaired the log', isRepaired());
  },
);
