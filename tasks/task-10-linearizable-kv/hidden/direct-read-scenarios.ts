// A server must be correct with any client, and a stale read may be possible for only a few milliseconds. So these
// scenarios hand each request directly to a server, and the solution's own client takes no part. C2 writes, and C1 and
// C3 read.

import { allHoldEntry1, inOrder, logOf, raftRules, simulateAll, wrong } from '#harness/suite';
import { connect, crash, hold, note, release, restart, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { KvOperation, KvRequest, NodeId } from '#tasks/task-10-linearizable-kv';
import { readOp, serverIds, writeOp } from './calls.ts';
import { becomes, commits, crashes, receives, replyTo } from './event-checks.ts';
import { sends, successFor, undelivered, waitFor } from './event-checks.ts';
import type { ObservedRun, Situation, Steps } from './event-checks.ts';
import { checkers, elect, LEASE_EXPIRY_MS, takeOver } from './scenarios.ts';

const clientIds: readonly NodeId[] = ['C1', 'C2', 'C3'];

/** How long a scenario waits for a server, which may never reply without a majority. */
export const REPLY_MS = 600;
/** The network's delay is fixed, and disks take no time. */
export const ROUND_TRIP_MS = 2;
const ELECTION_RETRY_MS = 6;

export const readX = readOp('x');
export const newWrite = writeOp('x', 1);

/** Runs each scenario once. No client records a history here, so SERVER-LIN checks the servers' replies. */
export const simulateDirectly = (...scenarios: readonly Scenario[]): Promise<void> =>
  simulateAll({ scenarios, checkers: [...checkers, 'SERVER-LIN'], seeds: 1 });

/** S1 leads term 2. The client nodes are paused, so that they get no replies to requests that they didn't send. */
export const directCluster = (servers: readonly NodeId[] = serverIds): Omit<Scenario, 'name'> => ({
  ...allHoldEntry1(servers),
  clients: clientIds.length,
  network: { delayMsMin: 1, delayMsMax: 1 },
  disk: { writeMsMin: 0, writeMsMax: 0 },
  script: [...clientIds.map((node): ScriptStep => ({ do: 'pause', node })), wait(LEASE_EXPIRY_MS), ...elect('S1', 2)],
});

/** Hands the server a request in the client's name, with that client's next seq. */
export function request(run: ObservedRun, client: NodeId, server: NodeId, operation: KvOperation): ScriptStep {
  const seq = run.servers.flatMap((id) => run.events.filter(receives(id, client))).length + 1;
  const message: KvRequest = { ...operation, clientId: client, seq };
  return { do: 'inject', from: client, to: server, message };
}

/** Hands the server a request, and waits for the reply. */
export const call = (run: ObservedRun, client: NodeId, server: NodeId, operation: KvOperation): Steps =>
  waitFor(run, replyTo(client), REPLY_MS, request(run, client, server, operation));

/** Writes at a server that has just won its election, and leaves time for the reply and another client's request. */
function* writeAt(run: ObservedRun, server: NodeId, operation: KvOperation): Steps {
  // A leader may refuse requests until it has committed its no-op.
  yield* waitFor(run, commits(server), REPLY_MS);
  yield* call(run, 'C2', server, operation);
  yield wait(ROUND_TRIP_MS);
}

/** Sets x to 0 on every server, and lets any lease expire that this has earned. */
export function* initialize(run: ObservedRun): Steps {
  yield* writeAt(run, 'S1', writeOp('x', 0));
  yield wait(LEASE_EXPIRY_MS);
}

/** S3 starts elections until it wins, which is as soon as the solution's voters allow it. Then it sets x to 1. */
export function* replaceLeader(run: ObservedRun, beforeElection?: () => ScriptStep): Steps {
  const endMs = run.now() + REPLY_MS;
  while (run.state('S3')?.['role'] !== 'leader' && run.now() < endMs) {
    if (beforeElection) yield beforeElection();
    yield* waitFor(run, becomes('S3', 'leader'), ELECTION_RETRY_MS, timeout('S3', 'election'));
  }
  yield* writeAt(run, 'S3', newWrite);
}

/** The second read catches a server that trusts the round that the first has only started. */
export function* readTwice(run: ObservedRun, server: NodeId): Steps {
  yield request(run, 'C3', server, readX);
  yield* call(run, 'C1', server, readX);
}

const isolateS1 = connect(['S1'], ['S2', 'S3']);
const separateS1FromS3 = connect(['S1', 'S2'], ['S2', 'S3']);

/** S3's log stays current, but no lease can rest on its replies. It may therefore start an election at any time. */
const muteS3: ScriptStep = { do: 'cut', links: [['S3', 'S1']] };

export const arrivesAfterWrite = (server: NodeId, operation: KvOperation = readX): Situation =>
  inOrder(
    `the write ended before the ${operation.type} reached ${server}`,
    successFor('C2', newWrite),
    receives(server, 'C1', operation),
  );

/** `server` is one of the two that are cut off, and gets the operation after the other three have set x to 1. */
export const requestInMinority = (server: NodeId, operation: KvOperation): Scenario => ({
  ...directCluster([...serverIds, 'S4', 'S5']),
  name: `the leader and S2 are partitioned from three servers, which commit a write; ${server} gets a ${operation.type}`,
  situations: [arrivesAfterWrite(server, operation)],
  *reactions(run) {
    yield* initialize(run);
    yield connect(['S1', 'S2'], ['S3', 'S4', 'S5']);
    yield wait(2 * LEASE_EXPIRY_MS);
    yield* replaceLeader(run);
    yield* call(run, 'C1', server, operation);
    yield* call(run, 'C2', 'S3', readX);
  },
});

/** Leaves a solution several seconds to batch reads, or to notice that S3 is down. */
const READS_MAX = 8;

export const readWithBareMajority: Scenario = {
  ...directCluster(),
  name: 'S3 crashes and misses a write; the leader can still reach S2, and gets a read',
  situations: [
    inOrder(
      'S1 got a read after a write without S3',
      crashes('S3'),
      successFor('C2', newWrite),
      receives('S1', 'C1', readX),
    ),
  ],
  *reactions(run) {
    yield* initialize(run);
    yield crash('S3');
    yield* call(run, 'C2', 'S1', newWrite);
    for (let i = 0; i < READS_MAX; i++) {
      yield* waitFor(run, successFor('C1'), REPLY_MS, request(run, 'C1', 'S1', readX));
      if (run.events.some(successFor('C1'))) return;
    }
    // A write that fails too has another cause.
    if (run.events.some(successFor('C2', newWrite)))
      yield {
        do: 'fail',
        rule: raftRules.commitLatency,
        summary: 'S1 must answer a read with its value, because S1 and S2 are a majority',
        got: `${READS_MAX} reads without a value`,
        expected: 'read_ok with 1',
        nodes: ['S1', 'C1'],
        wrong: wrong.missing('reply', { type: 'read_ok' }),
      };
  },
};

/** S1 gets a read and contacts S2, whose replies are held back. Afterwards, only those replies can reach S1. */
function* holdConfirmation(run: ObservedRun): Steps {
  yield muteS3;
  yield* hold(['S2'], ['S1']);
  yield* waitFor(run, sends('S1'), REPLY_MS, request(run, 'C3', 'S1', readX));
  yield wait(ROUND_TRIP_MS);
  yield {
    do: 'cut',
    links: [
      ['S1', 'S2'],
      ['S1', 'S3'],
      ['S3', 'S1'],
    ],
  };
}

/** With `isRetried`, the confirmed read also arrives again, behind the new one. */
export const outdatedConfirmation = (readsBefore: number, { isRetried = false } = {}): Scenario => ({
  ...directCluster(),
  name: `S2 confirms the leader for read ${readsBefore + 1}; its reply arrives after a new leader's write${isRetried ? ', another read and a retry' : ' and another read'}`,
  situations: [
    inOrder(
      'S2 replied before the write, which ended before the next read reached S1',
      receives('S1', 'C3'),
      receives('S2', 'S1'),
      undelivered('S1'),
      successFor('C2', newWrite),
      receives('S1', 'C1'),
    ),
  ],
  *reactions(run) {
    yield* initialize(run);
    for (let i = 0; i < readsBefore; i++) yield* call(run, 'C3', 'S1', readX);
    const retry = isRetried ? [request(run, 'C3', 'S1', readX)] : [];
    yield* holdConfirmation(run);
    yield* replaceLeader(run);
    yield* waitFor(run, replyTo('C1'), REPLY_MS, request(run, 'C1', 'S1', readX), ...retry, release);
  },
});

/** S1 stays cut off from the new leader, whose messages would bring its state machine up to date. */
export const rejectedConfirmation: Scenario = {
  ...directCluster(),
  name: 'a replaced leader gets two reads, and S2 rejects its messages with a higher term',
  situations: [
    inOrder(
      'the write ended before the read reached S1, and only then did S1 step down',
      successFor('C2', newWrite),
      receives('S1', 'C1'),
      becomes('S1', 'follower'),
    ),
  ],
  *reactions(run) {
    yield* initialize(run);
    yield isolateS1;
    yield wait(LEASE_EXPIRY_MS);
    yield* replaceLeader(run);
    yield note('S1 reaches S2 again, but not S3');
    yield separateS1FromS3;
    yield* readTwice(run, 'S1');
  },
};

/** A round that S1 starts as a follower would overwrite S2's entry with S1's own. */
export const deposedDuringRound: Scenario = {
  ...directCluster(),
  name: 'a replaced leader has an uncommitted entry, and steps down while two reads are pending',
  situations: [
    inOrder(
      'S1 stepped down after both reads had arrived',
      becomes('S3', 'leader'),
      receives('S1', 'C3'),
      receives('S1', 'C1'),
      becomes('S1', 'follower'),
    ),
  ],
  *reactions(run) {
    yield* initialize(run);
    yield isolateS1;
    yield request(run, 'C2', 'S1', newWrite);
    yield* takeOver('S3');
    yield separateS1FromS3;
    yield* readTwice(run, 'S1');
    yield wait(LEASE_EXPIRY_MS);
  },
};

export const readsAfterRestart: Scenario = {
  ...directCluster(),
  // The state machine lags just as the indices reach two digits, which catches indices compared as strings.
  start: Object.fromEntries(serverIds.map((id) => [id, { currentTerm: 1, log: logOf(1, 1, 1, 1, 1, 1) }])),
  name: 'all servers restart; the new leader gets one read before its first commit, and one right after it',
  situations: [
    inOrder(
      'after the write and the restart, S1 got a read before and after its first commit',
      successFor('C2', newWrite),
      crashes('S1'),
      receives('S1', 'C3'),
      commits('S1'),
      receives('S1', 'C1'),
    ),
  ],
  *reactions(run) {
    yield* initialize(run);
    yield* call(run, 'C2', 'S1', newWrite);
    yield* serverIds.map(crash);
    yield* serverIds.map(restart);
    yield wait(LEASE_EXPIRY_MS);
    yield { do: 'slow-machine', node: 'S1', byMs: 20 };
    yield* elect('S1', 3);
    yield* waitFor(run, commits('S1'), REPLY_MS, request(run, 'C3', 'S1', readX));
    yield* call(run, 'C1', 'S1', readX);
  },
};

/** These rates stay within the permitted bound. */
export const slowLeaderClockRates = { S1: 0.8, S2: 1.2, S3: 1.2 } as const;

/** The minimum election timeout on S1's slow clock: a lease that ignores clock drift lasts this long. */
const UNSAFE_LEASE_MS = 150 / slowLeaderClockRates.S1;

const readsWithinUnsafeLease: Situation = {
  text: 'S1 got its last read within an election timeout of its first',
  isReached: (events) =>
    (events.findLast(receives('S1', 'C1'))?.at ?? Infinity) <
    (events.find(receives('S1', 'C3'))?.at ?? 0) + UNSAFE_LEASE_MS,
};

/**
 * In `replace`, S1 gets a read, which may earn it a lease, and S3 replaces it. S1 gets further reads right afterwards.
 */
const leaseScenario = (
  name: string,
  replace: (run: ObservedRun) => Steps,
  ...situations: readonly Situation[]
): Scenario => ({
  ...directCluster(),
  clockRates: slowLeaderClockRates,
  name,
  situations: [arrivesAfterWrite('S1'), readsWithinUnsafeLease, ...situations],
  *reactions(run) {
    yield* initialize(run);
    yield* replace(run);
    yield* readTwice(run, 'S1');
  },
});

function* confirmThenIsolate(run: ObservedRun): Steps {
  yield muteS3;
  yield* call(run, 'C3', 'S1', readX);
  // A solution may renew its lease in the background.
  yield wait(ROUND_TRIP_MS);
  yield isolateS1;
}

/** In each, a read may earn S1 a lease, and S3 then tries to take over before that lease can have expired. */
export const leaseScenarios: readonly Scenario[] = [
  leaseScenario('S2 confirms a leader with a slow clock; S3 takes over as soon as S2 grants its vote', function* (run) {
    yield* confirmThenIsolate(run);
    yield* replaceLeader(run);
  }),
  leaseScenario(
    "S2's confirmation reaches the leader late; S3 takes over as soon as S2 grants its vote",
    function* (run) {
      yield* holdConfirmation(run);
      // Longer than a takeover, and shorter than the time between two heartbeats.
      yield wait(40);
      yield release;
      yield* replaceLeader(run);
    },
    inOrder(
      "S2's delayed reply reached S1 before S3 took over",
      receives('S1', 'C3'),
      receives('S2', 'S1'),
      { what: 'held', from: 'S2' },
      { node: 'S1', event: { from: 'S2' } },
      becomes('S3', 'leader'),
    ),
  ),
  leaseScenario('S2 confirms the leader and restarts; S3 takes over as soon as S2 grants its vote', function* (run) {
    yield* confirmThenIsolate(run);
    yield crash('S2');
    yield restart('S2');
    yield* replaceLeader(run);
  }),
  leaseScenario('a partitioned leader keeps getting reads while S3 takes over', function* (run) {
    yield* confirmThenIsolate(run);
    yield* replaceLeader(run, () => request(run, 'C3', 'S1', readX));
  }),
  leaseScenario('S2 confirms the leader; S3 asks that leader for its vote, and takes over', function* (run) {
    yield* confirmThenIsolate(run);
    yield { do: 'cut', links: [['S1', 'S2']] };
    yield* waitFor(run, becomes('S3', 'leader'), ELECTION_RETRY_MS, timeout('S3', 'election'));
    yield isolateS1;
    yield* replaceLeader(run);
  }),
];
