// Runs in which a server restarts from its snapshot, the servers' snapshots differ, or one is only partly transferred.

import { ask, connect, heal, hold, note, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { casOp, largeValue, writeOp, WRITES_PER_SNAPSHOT } from './calls.ts';
import { lostReplies } from './client-scenarios.ts';
import { Driver, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, CheckedLoad, finalPhase, scripted } from './scenarios.ts';

/** The lesson allows this long for a snapshot. */
const COMPACTION_MS = 2000;
/** How long a script waits for the leader to contact a follower that has returned. */
const TRANSFER_MS = 3000;

/** Requires enough large writes to x that every design takes a snapshot. */
export const requireLargeWrites = (d: Driver, client = 'C1'): Steps =>
  d.requireWrites(client, WRITES_PER_SNAPSHOT, largeValue);

/** Submits `batchSize` entries at a time, and returns at the moment when the leader has saved a snapshot. */
function* fillUntilSnapshot(d: Driver, load: CheckedLoad, leader: NodeId, batchSize: number): Steps {
  for (let count = 0; count < WRITES_PER_SNAPSHOT; count += batchSize) {
    yield* load.submit(leader, batchSize);
    if (yield* d.waitForCompaction(leader, 30)) return;
  }
  d.assume('the leader took a snapshot', yield* d.waitForCompaction(leader, COMPACTION_MS));
}

export const restartAtSingleServer = scripted(
  'a single server restarts from its snapshot',
  { servers: 1 },
  function* (d) {
    const load = new CheckedLoad(d, 'large');
    const server = yield* load.requireCommit(d.servers);
    yield* fillUntilSnapshot(d, load, server, 4);
    yield* load.submit(server);
    yield wait(30);
    yield* d.reboot([server]);
    yield* load.requireCommit(d.servers);
  },
);

/** The retry waits for the election, because a client gives up if that takes long. */
export const retryAtSingleServer: Scenario = {
  ...lostReplies(
    'when a single server has restarted from its snapshot and leads again',
    'retry-after-snapshot',
    function* (d) {
      yield* fillUntilSnapshot(d, new CheckedLoad(d, 'large'), 'S1', 4);
      yield* d.reboot(d.servers);
      yield* d.requireLeader();
    },
  ),
  servers: 1,
};

/**
 * Makes the follower apply `gap` entries at once just after the leader's snapshot, so that a design that counts entries
 * takes its own at a later index. The follower's replies are lost from then on.
 */
function* staggerSnapshots(d: Driver, load: CheckedLoad, leader: NodeId, follower: NodeId, gap: number): Steps {
  const [other] = d.except(leader, follower) as [NodeId];
  yield { do: 'cut', links: [[other, leader]] };
  yield* fillUntilSnapshot(d, load, leader, 1);
  yield connect([leader, other]);
  const index = d.status(leader).lastApplied + gap;
  yield* load.submit(leader, gap);
  d.assume('the leader applied further entries', yield* d.waitFor(() => d.status(leader).lastApplied >= index, 300));
  yield note(`${follower}'s replies are lost`);
  yield { do: 'cut', links: [[follower, leader]] };
  yield* load.submit(leader);
  const startMs = d.run.now();
  const hasCompacted = yield* d.waitForCompaction(follower, 300);
  // A leader that pipelines resends entries only after a rejection, so its follower can't get ahead unnoticed.
  const isPipelined = d.hasHeard(follower, leader, startMs) && d.status(follower).lastApplied < index;
  d.assume('the follower took its snapshot later', hasCompacted || isPipelined);
}

export const followerAhead = scripted(
  'a follower takes a later snapshot than the leader, its reply is lost, and the third server crashes',
  finalPhase,
  function* (d) {
    const load = new CheckedLoad(d, 'large');
    const leader = yield* load.requireCommit(d.servers);
    const [follower, other] = d.except(leader) as [NodeId, NodeId];
    yield* staggerSnapshots(d, load, leader, follower, 2);
    yield* d.inject('crash', [other]);
    yield wait(20);
    yield heal;
    yield* load.requireCommit([leader, follower]);
  },
);

export const overtakenSnapshot = scripted(
  "a late snapshot ends after the follower's own, but before its last applied entry",
  finalPhase,
  function* (d) {
    const load = new CheckedLoad(d, 'large');
    const leader = yield* load.requireCommit(d.servers);
    const [follower] = d.except(leader) as [NodeId];
    yield* staggerSnapshots(d, load, leader, follower, 4);
    yield* d.keepDuplicates([follower], [leader]);
    yield* fillUntilSnapshot(d, load, leader, 1);
    yield note(`${leader}'s messages to ${follower} are delayed, and arrive in reverse order`);
    yield* hold([leader], [follower]);
    yield heal;
    yield* load.submit(leader);
    yield* d.waitForApply(leader, 50);
    yield* d.deliverHeld('oldest-first', follower);
    yield* load.submit(leader);
    yield wait(15);
    yield* d.deliverHeld('newest-first');
    yield* load.requireCommit(d.servers);
  },
);

/**
 * Keeps a follower down until the leader has taken a snapshot, and restarts it. Without `pauseMs`, entries that are
 * still on their way may arrive before the snapshot.
 */
function* missSnapshot(d: Driver, load: CheckedLoad, leader: NodeId, follower: NodeId, pauseMs = 0): Steps {
  yield* d.inject('crash', [follower]);
  yield* fillUntilSnapshot(d, load, leader, 4);
  if (pauseMs > 0) yield wait(pauseMs);
  yield* d.inject('restart', [follower]);
}

/** The leader can commit nothing, so no later snapshot gives the transfer a new start. */
export function repeatedTransfer(
  fault: 'its reply to a snapshot is lost' | 'it restarts as a snapshot arrives',
): Scenario {
  return scripted(`the leader needs a follower for its majority, and ${fault}`, finalPhase, function* (d) {
    const load = new CheckedLoad(d, 'large');
    const leader = yield* load.requireCommit(d.servers);
    const [follower, other] = d.except(leader) as [NodeId, NodeId];
    yield* missSnapshot(d, load, leader, follower);
    yield* d.inject('crash', [other]);
    if (fault === 'its reply to a snapshot is lost') {
      d.assume('the follower installed a snapshot', yield* d.waitForApply(follower, TRANSFER_MS));
      yield* d.allowOnly([leader, follower]);
      yield wait(30);
      yield heal;
    } else {
      d.assume('a snapshot arrived', yield* d.waitForLargeMessage(follower, TRANSFER_MS));
      yield* d.reboot([follower]);
    }
    yield* load.submit(leader);
    yield* load.requireCommit([leader, follower]);
  });
}

/** A design that sends its snapshot in chunks gets the first one again before the second. */
export const duplicatedTransfer = scripted('the first message of a snapshot arrives twice', {}, function* (d) {
  const load = new CheckedLoad(d, 'large');
  const leader = yield* load.requireCommit(d.servers);
  const [follower] = d.except(leader) as [NodeId];
  yield* missSnapshot(d, load, leader, follower, ANSWER_MS);
  yield* d.keepDuplicates([leader], [follower]);
  d.assume('a snapshot arrived', yield* d.waitForLargeMessage(follower, TRANSFER_MS));
  yield* d.deliverHeld('oldest-first');
  yield* load.submit(leader);
  yield* d.requireCaughtUp();
});

/** The snapshots hold a falsy value and a session, which the follower must have afterwards. */
export function interruptedTransfer(fault: 'is cut off' | 'loses its leader', pauseMs = 0): Scenario {
  const name = `a follower ${fault} as ${pauseMs > 0 ? 'the start of ' : ''}a snapshot arrives, and then needs a later snapshot`;
  return scripted(name, finalPhase, function* (d) {
    const load = new CheckedLoad(d, 'large');
    let leader = yield* load.requireCommit(d.servers);
    const [follower] = d.except(leader) as [NodeId];
    const others = d.except(follower);
    yield* missSnapshot(d, load, leader, follower, pauseMs);
    yield* d.keepDuplicates([follower], others);
    d.assume('a snapshot arrived', yield* d.waitForLargeMessage(follower, TRANSFER_MS));
    yield connect(others);
    if (fault === 'loses its leader') yield* d.reboot([leader]);
    leader = yield* load.requireCommit(others);
    const retried = d.newRequest(casOp(1, 0, 'y'));
    for (const message of [d.newRequest(writeOp(1, 'y')), retried]) yield ask(leader, message);
    yield* fillUntilSnapshot(d, load, leader, 6);
    yield* d.allowOnly([follower, leader]);
    yield* d.deliverHeld('oldest-first');
    const pair = [leader, follower];
    yield connect(pair);
    leader = (yield* d.waitFor(() => d.settledLeaderOf(pair), TRANSFER_MS)) ?? leader;
    yield* load.submit(leader);
    for (const message of [retried, d.newRequest(casOp(0, '', 'y'))]) yield ask(leader, message);
    yield* load.requireCommit(pair);
  });
}
