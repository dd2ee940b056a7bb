// A design may serve reads at any server, for example with a read index that a follower gets from the leader. So these
// scenarios ask the servers that direct-read-scenarios.ts leaves out. None requires a value, only that no value is
// stale.

import { connect, crash, hold, note, release, restart, slowDisk, timeout, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/task-10-linearizable-kv';
import { arrivesAfterWrite, call, directCluster, initialize, newWrite } from './direct-read-scenarios.ts';
import { readTwice, readX, replaceLeader, REPLY_MS, request } from './direct-read-scenarios.ts';
import { ROUND_TRIP_MS, slowLeaderClockRates } from './direct-read-scenarios.ts';
import { becomes, commits, receives, replyTo, waitFor } from './event-checks.ts';
import type { ObservedRun, Reaction, Steps } from './event-checks.ts';
import { LEASE_EXPIRY_MS } from './scenarios.ts';

const majority: readonly NodeId[] = ['S3', 'S4', 'S5'];
const fiveServers = ['S1', 'S2', ...majority];

/** Long enough for a follower to ask the leader, and for the leader to confirm its leadership. */
const FOLLOWER_READ_MS = 3 * ROUND_TRIP_MS;

const readsAtS2 = { tags: ['read-at-follower'], situations: [arrivesAfterWrite('S2')] };

/** S2 gets no more entries or heartbeats, but it can still ask the leader and get a reply. */
const loseReplicationToS2: Reaction = {
  do: 'filter',
  admits: ({ to, message }) => to !== 'S2' || !['AppendEntries', 'InstallSnapshot'].includes(message.type),
};

/** S2 follows the current leader, but its state machine lacks a completed write when it gets a read. */
export const laggingServers: readonly Scenario[] = [
  {
    ...directCluster(),
    name: 'S2 gets a heartbeat and a read, and misses the next write; it gets reads as a follower and as a candidate',
    ...readsAtS2,
    *reactions(run) {
      yield* initialize(run);
      yield* waitFor(run, receives('S2', 'S1'), REPLY_MS);
      yield* call(run, 'C3', 'S2', readX);
      yield loseReplicationToS2;
      yield* call(run, 'C2', 'S1', newWrite);
      yield* call(run, 'C1', 'S2', readX);
      yield connect(['S1', 'S3']);
      yield* call(run, 'C3', 'S2', readX);
      yield timeout('S2', 'election');
      yield* call(run, 'C1', 'S2', readX);
    },
  },
  {
    ...directCluster(),
    name: 'S2 has a slow state machine, and gets a read before and after it learns that a write is committed',
    ...readsAtS2,
    *reactions(run) {
      yield* initialize(run);
      yield { do: 'slow-machine', node: 'S2', byMs: 80 };
      yield* call(run, 'C2', 'S1', newWrite);
      yield* waitFor(run, commits('S2'), REPLY_MS, request(run, 'C3', 'S2', readX));
      yield* call(run, 'C1', 'S2', readX);
    },
  },
  {
    ...directCluster(),
    name: "the leader's messages to S2 are delayed while S2 gets a read; a write ends, and S2 gets another read",
    ...readsAtS2,
    *reactions(run) {
      yield* initialize(run);
      yield loseReplicationToS2;
      yield* hold(['S1'], ['S2']);
      yield request(run, 'C3', 'S2', readX);
      yield wait(FOLLOWER_READ_MS);
      yield* call(run, 'C2', 'S1', newWrite);
      yield* waitFor(run, replyTo('C1'), REPLY_MS, request(run, 'C1', 'S2', readX), release);
    },
  },
];

/** S2's rejections confirm S3's leadership before S3 can commit anything. */
const followerOfNewLeader: Scenario = {
  ...directCluster(),
  name: "S2 misses a write, and the leader crashes; S2 gets a read before and after the new leader's first commit",
  ...readsAtS2,
  *reactions(run) {
    yield* initialize(run);
    yield connect(['S1', 'S3']);
    yield* call(run, 'C2', 'S1', newWrite);
    yield crash('S1');
    yield wait(LEASE_EXPIRY_MS);
    yield connect(['S2', 'S3']);
    yield note('both state machines are slow');
    for (const node of ['S2', 'S3']) yield { do: 'slow-machine', node, byMs: 20 };
    yield* waitFor(run, becomes('S3', 'leader'), REPLY_MS, timeout('S3', 'election'));
    yield* waitFor(run, receives('S2', 'S3'), REPLY_MS);
    yield* waitFor(run, commits('S3'), REPLY_MS, request(run, 'C3', 'S2', readX));
    yield* call(run, 'C1', 'S2', readX);
  },
};

/** A single server needs no reply to confirm its leadership, but it must still find out what is committed. */
const singleServerRestarts: Scenario = {
  ...directCluster(['S1']),
  name: 'a single server restarts, and gets a read before its election and another before its first commit',
  situations: [arrivesAfterWrite('S1')],
  *reactions(run) {
    yield* initialize(run);
    yield* call(run, 'C2', 'S1', newWrite);
    yield* [crash('S1'), restart('S1')];
    yield request(run, 'C3', 'S1', readX);
    yield wait(LEASE_EXPIRY_MS);
    yield slowDisk('S1', 20);
    yield timeout('S1', 'election');
    yield* call(run, 'C1', 'S1', readX);
  },
};

/**
 * In `replace`, S3 takes over and commits a write. S2, which still follows S1, gets reads right afterwards. S2 must not
 * take part in the election, so this needs five servers.
 */
const followerOfOldLeader = (name: string, replace: (run: ObservedRun) => Steps): Scenario => ({
  ...directCluster(fiveServers),
  clockRates: { ...slowLeaderClockRates, S2: 0.8, S4: 1.2, S5: 1.2 },
  name,
  ...readsAtS2,
  *reactions(run) {
    yield* initialize(run);
    yield* replace(run);
    yield* readTwice(run, 'S2');
  },
});

const lateConfirmationAtFollower = followerOfOldLeader(
  "S2 gets a read; the replies that confirm its leader arrive after a new leader's write and another read at S2",
  function* (run) {
    yield* hold(majority, ['S1']);
    yield request(run, 'C3', 'S2', readX);
    yield wait(FOLLOWER_READ_MS);
    yield {
      do: 'cut',
      links: majority.flatMap((id) => [['S1', id] as const, ['S2', id] as const, [id, 'S2'] as const]),
    };
    // S1 must hear nothing of the new term.
    yield { do: 'filter', admits: ({ to, from, reply }) => to !== 'S1' || from !== 'S3' || reply !== undefined };
    yield* replaceLeader(run);
    yield request(run, 'C1', 'S2', readX);
    yield wait(ROUND_TRIP_MS);
    yield* waitFor(run, replyTo('C1'), REPLY_MS, release);
  },
);

/** Reads around an election: at a follower of the new leader, at one of the old leader, and at a single server. */
export const changesOfLeader: readonly Scenario[] = [
  followerOfNewLeader,
  lateConfirmationAtFollower,
  singleServerRestarts,
];

export const leaseAtFollower = followerOfOldLeader(
  'S1 and S2 have slow clocks, and are partitioned right after a read at S2; S3 takes over as soon as it gets the votes',
  function* (run) {
    yield* call(run, 'C3', 'S2', readX);
    yield connect(['S1', 'S2'], majority);
    yield* replaceLeader(run);
  },
);
