import {
  allHoldEntry1,
  ask,
  connect,
  crash,
  heal,
  hold,
  idleRuns,
  inOrder,
  logOf,
  note,
  outlastingRuns,
  raftRules,
  release,
  restart,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  stepsWithin,
  test,
  timeout,
  wait,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { KvOperation, KvRequest, NodeId } from '#tasks/task-10-linearizable-kv';
import { checkers, LEASE_EXPIRY_MS, takeOver } from './cluster-setup.ts';
import {
  deposedDuringRound,
  leaseScenarios,
  outdatedConfirmation,
  readsAfterRestart,
  readWithBareMajority,
  rejectedConfirmation,
  requestInMinority,
  simulateDirectly,
  slowLeaderClockRates,
} from './direct-reads.ts';
import {
  appendsUpdate,
  becomes,
  begins,
  commits,
  crashes,
  finishes,
  receives,
  receivesReply,
  sends,
  successFor,
  undelivered,
} from './events.ts';
import { changesOfLeader, laggingServers, leaseAtFollower } from './every-server.ts';
import { space } from './fuzz.ts';
import {
  deposedThenLeaderless,
  deposedThenRetried,
  duplicatedErrors,
  duplicatedResult,
  failover,
  overwrittenBeforeRetry,
  resultLostThenRejected,
  resultLostThenSilence,
  twoResultsAtOnce,
  writeAfterLostResult,
} from './retries.ts';
import { cas, read, write } from './rows.ts';
import { sizes } from './sizes.ts';

// The scripts in this file wait for fixed times, and must stay as they are so that released seeds replay. Their
// situations state only what every design reaches. The scenarios of direct-reads.ts and retries.ts follow them, and
// reach the rest with any client. A `@see` names the one that states a script's situation.

const { until, elect } = stepsWithin(20_000);

const submit = (client: NodeId, operation: KvOperation): ScriptStep => ask(client, operation);

const serverIds: readonly NodeId[] = ['S1', 'S2', 'S3'];

/** Time allowed for an operation without faults, including a redirect from a non-leader. */
const OPERATION_MS = 150;

/** Time allowed for an operation whose client first tries an unresponsive server. */
const FAILOVER_MS = 2000;

/** Time allowed for a client to give up. A client that retries forever gets its reply once the network heals. */
const GIVE_UP_MS = 5000;
/** Time allowed for a client with backoff to give up. Cheap to simulate, because little happens without a leader. */
const LEADERLESS_MS = 15_000;

type ReachableServers = Readonly<Record<NodeId, readonly NodeId[]>>;

/** Partitions the servers into `groups`. A client listed in `clientReach` is connected only to the given servers. */
function partition(groups: readonly (readonly NodeId[])[], clientReach: ReachableServers = {}): ScriptStep {
  const isTogether = (a: NodeId, b: NodeId): boolean => groups.some((group) => group.includes(a) && group.includes(b));
  const serverLinks = serverIds.flatMap((from) =>
    serverIds.filter((to) => to !== from && !isTogether(from, to)).map((to) => [from, to] as const),
  );
  const clientLinks = Object.entries(clientReach).flatMap(([client, reachable]) =>
    serverIds
      .filter((server) => !reachable.includes(server))
      .flatMap((server) => [[client, server] as const, [server, client] as const]),
  );
  return { do: 'cut', links: [...serverLinks, ...clientLinks] };
}

/** C1's requests arrive, but the replies are dropped. */
const dropRepliesToC1: ScriptStep = { do: 'cut', links: serverIds.map((server) => [server, 'C1'] as const) };

const healNetwork: ScriptStep = heal;

const threeServers = { ...allHoldEntry1(serverIds), clients: 2, settleWithinMs: 20_000, mustAnswer: true } as const;

/** Elects S1 in term 2 and lets C1 discover it. */
const startWithC1: readonly ScriptStep[] = [
  wait(LEASE_EXPIRY_MS),
  ...elect('S1', 2),
  submit('C1', write('x', 0)),
  wait(OPERATION_MS),
];

/** Elects S1 in term 2 and lets both C1 and C2 discover it. */
const startWithBothClients: readonly ScriptStep[] = [...startWithC1, submit('C2', read('x')), wait(OPERATION_MS)];

/** Heals the network and enables the election timers. */
const healAll: readonly ScriptStep[] = [healNetwork, { do: 'free-timers' }];

// Reads.

/** Two clients read in quick succession from a leader that does not know it has been replaced. */
const isolatedLeader: Scenario = {
  ...threeServers,
  clients: 3,
  name: 'the leader is partitioned, and a new leader commits a write; two clients read from the old leader',
  situations: [
    inOrder('S1 got a read after S2 had taken over', becomes('S2', 'leader'), receives('S1', 'C1', read('x'))),
  ],
  script: [
    ...startWithBothClients,
    submit('C3', read('x')),
    wait(OPERATION_MS),
    partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'], C3: ['S1'] }),
    ...takeOver('S2'),
    submit('C2', write('x', 1)),
    wait(FAILOVER_MS),
    submit('C1', read('x')),
    wait(5),
    submit('C3', read('x')),
    wait(FAILOVER_MS),
    ...healAll,
  ],
};

const isolatedFollower: Scenario = {
  ...threeServers,
  name: 'a partitioned follower misses a write; a client reads from that follower',
  situations: [
    inOrder('the write was executed before the read began', successFor('C2', write('x', 1)), begins('C1', read('x'))),
  ],
  script: [
    ...startWithBothClients,
    partition([['S1', 'S2'], ['S3']], { C1: ['S3'], C2: ['S1', 'S2'] }),
    submit('C2', write('x', 1)),
    wait(FAILOVER_MS),
    submit('C1', read('x')),
    wait(FAILOVER_MS),
    ...healAll,
  ],
};

/**
 * Catches a leader that replies from local state because the operation seems to change nothing. Such a reply is a stale
 * read.
 */
const noChangeAtStaleLeader = (operation: KvOperation): Scenario => ({
  ...threeServers,
  name:
    `the leader is partitioned, and a new leader commits a write; the old leader gets a ${operation.type} that ` +
    'would not change its stale state',
  situations: [
    inOrder('the operation began after S2 had taken over', becomes('S2', 'leader'), begins('C1', operation)),
  ],
  script: [
    ...startWithBothClients,
    partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
    ...takeOver('S2'),
    submit('C2', write('x', 1)),
    wait(FAILOVER_MS),
    submit('C1', operation),
    wait(OPERATION_MS),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
});

test('never serves a stale read from a partitioned server', async () => {
  for (const scenario of [isolatedLeader, isolatedFollower]) await simulate({ scenario, checkers, seeds: 1 });
  for (const operation of [write('x', 0), cas('x', 1, 2)])
    await simulate({ scenario: noChangeAtStaleLeader(operation), checkers, seeds: 1 });
  await simulateDirectly(
    ...[read('x'), write('x', 0), cas('x', 1, 2)].map((operation) => requestInMinority('S1', operation)),
    requestInMinority('S2', read('x')),
  );
  await simulateDirectly(...laggingServers);
});

/** A fixed delay makes the script's timing exact. */
const fixedDelay = { delayMsMin: 1, delayMsMax: 1 } as const;

/**
 * S2 confirms S1's leadership, but the reply arrives only after a later leader has committed a write.
 * @see outdatedConfirmation
 */
const lateConfirmation = (readsBefore: number): Scenario => ({
  ...threeServers,
  clients: 3,
  network: fixedDelay,
  name: `the replies that confirm the leader for read ${readsBefore + 1} arrive after a new leader is elected`,
  script: [
    ...startWithC1,
    ...Array.from({ length: readsBefore }, () => [submit('C3', read('x')), wait(OPERATION_MS)]).flat(),
    note('from here on the answers of S2 and S3 to S1 are held back'),
    ...hold(['S2', 'S3'], ['S1']),
    submit('C1', read('x')),
    wait(8),
    note('they have heard S1; then they hear nothing more from it, and S2 asks for votes'),
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S1', 'S3'],
        ['C3', 'S2'],
        ['C3', 'S3'],
      ],
    },
    timeout('S2', 'election'),
    wait(10),
    submit('C2', write('x', 1)),
    wait(14),
    note('C3 asks S1, and the old answers arrive at S1'),
    submit('C3', read('x')),
    wait(4),
    release,
    wait(OPERATION_MS),
    ...healAll,
  ],
});

const readers: readonly NodeId[] = ['C2', 'C3', 'C4', 'C5'];

const submitReads = (...clients: readonly NodeId[]): readonly ScriptStep[] =>
  clients.map((client) => submit(client, read('x')));

/**
 * commitIndex is volatile, so after a full restart no server knows what is committed. Even once the new leader knows,
 * its state machine has to catch up.
 */
const allRestart: Scenario = {
  ...threeServers,
  // With six initial entries, the state machine lags just as the indices reach two digits. That catches indices
  // compared as strings.
  start: Object.fromEntries(serverIds.map((id) => [id, { currentTerm: 1, log: logOf(1, 1, 1, 1, 1, 1) }])),
  clients: 5,
  network: fixedDelay,
  name: 'all servers restart, and clients read as soon as one of them leads',
  situations: [
    inOrder(
      'a read began after the write and the restart',
      successFor('C1', write('x', 1)),
      crashes('S1'),
      begins('C2'),
    ),
  ],
  script: [
    ...startWithC1,
    note('the readers reach S1 alone, and find it'),
    partition([serverIds], Object.fromEntries(readers.map((client) => [client, ['S1']]))),
    ...submitReads(...readers),
    wait(FAILOVER_MS),
    submit('C1', write('x', 1)),
    wait(OPERATION_MS),
    ...serverIds.map((node): ScriptStep => crash(node)),
    ...serverIds.map((node): ScriptStep => restart(node)),
    wait(LEASE_EXPIRY_MS),
    note('S1 leads again, and its machine is slow'),
    { do: 'slow-machine', node: 'S1', byMs: 20 },
    ...elect('S1', 3),
    ...submitReads('C2', 'C3'),
    wait(12),
    ...submitReads('C4', 'C5'),
    wait(FAILOVER_MS),
    ...healAll,
  ],
};

/**
 * Tests solutions that confirm leadership for several reads in one round. The second read's round starts after S1 has
 * become a follower and its entry has been overwritten.
 */
const deposedBetweenReads: Scenario = {
  ...threeServers,
  clients: 3,
  network: fixedDelay,
  name: 'the leader sees a higher term while two reads are pending',
  situations: [
    inOrder('S1 stepped down after the reads began', becomes('S2', 'leader'), begins('C3'), becomes('S1', 'follower')),
  ],
  script: [
    ...startWithBothClients,
    ...submitReads('C3'),
    wait(OPERATION_MS),
    note('S1 is cut off with all clients, and appends a write; S2 takes over'),
    partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S1'], C3: ['S1'] }),
    submit('C1', write('x', 1)),
    ...takeOver('S2'),
    ...submitReads('C2', 'C3'),
    wait(5),
    note('S1 reaches S3 again, and not S2'),
    partition([
      ['S1', 'S3'],
      ['S2', 'S3'],
    ]),
    wait(FAILOVER_MS),
    ...healAll,
  ],
};

test('confirms its leadership with a majority before it serves a read', async () => {
  await simulate({ scenario: lateConfirmation(1), checkers, seeds: 1 });
  // Catches round numbers compared as strings, where round 9 sorts after round 10.
  await simulate({ scenario: lateConfirmation(8), checkers, seeds: 1 });
  await simulate({ scenario: allRestart, checkers, seeds: 1 });
  await simulate({ scenario: deposedBetweenReads, checkers, seeds: 1 });
  await simulateDirectly(
    outdatedConfirmation(0),
    outdatedConfirmation(8),
    rejectedConfirmation,
    deposedDuringRound,
    readsAfterRestart,
    outdatedConfirmation(0, { isRetried: true }),
  );
  await simulateDirectly(readWithBareMajority);
  await simulateDirectly(...changesOfLeader);
});

// Clock drift.

/** S2 starts an election as early as its clock allows. C2 then writes, and C1 reads from S1 immediately afterwards. */
const earliestTakeover: readonly ScriptStep[] = [
  partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
  wait(135),
  timeout('S2', 'election'),
  wait(12),
  submit('C2', write('x', 1)),
  wait(14),
  submit('C1', read('x')),
  wait(OPERATION_MS),
  ...healAll,
];

/** @see leaseScenarios */
const slowClock: Scenario = {
  ...threeServers,
  network: fixedDelay,
  clockRates: slowLeaderClockRates,
  name: "the leader's clock is slow and the other clocks are fast; the leader is partitioned right after a read",
  script: [
    ...startWithC1,
    partition([serverIds], { C1: ['S1'] }),
    submit('C1', read('x')),
    wait(6),
    ...earliestTakeover,
  ],
};

/** @see leaseScenarios */
const slowReplies: Scenario = {
  ...threeServers,
  network: fixedDelay,
  clockRates: slowLeaderClockRates,
  name: 'the replies that confirm the leader arrive much later than they were sent',
  script: [
    ...startWithC1,
    partition([serverIds], { C1: ['S1'] }),
    ...hold(['S2', 'S3'], ['S1']),
    submit('C1', read('x')),
    wait(6),
    note('S2 and S3 have answered; nothing from S1 reaches them any more'),
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S1', 'S3'],
      ],
    },
    wait(60),
    release,
    wait(4),
    partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
    wait(70),
    timeout('S2', 'election'),
    wait(12),
    submit('C2', write('x', 1)),
    wait(14),
    submit('C1', read('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
};

/**
 * S3 has lost contact with S1 and requests the vote of S2, which has just confirmed S1. The solution may grant or deny
 * it.
 * @see leaseScenarios
 */
const eagerCandidate: Scenario = {
  ...threeServers,
  network: fixedDelay,
  name: 'S3 loses contact with the leader and requests a vote from S2, which has just confirmed that leader',
  script: [
    ...startWithC1,
    partition(
      [
        ['S1', 'S2'],
        ['S2', 'S3'],
      ],
      { C1: ['S1'] },
    ),
    wait(LEASE_EXPIRY_MS),
    submit('C1', read('x')),
    wait(6),
    partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
    timeout('S3', 'election'),
    wait(12),
    submit('C2', write('x', 1)),
    wait(55),
    submit('C1', read('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
};

test("serves no stale read when the servers' clocks run at different speeds", async () => {
  for (const scenario of [slowClock, slowReplies, eagerCandidate]) await simulate({ scenario, checkers, seeds: 1 });
  await simulateDirectly(...leaseScenarios);
  await simulateDirectly(leaseAtFollower);
});

// Definite and indefinite failures.

/** Until step 6 the leader still reads locally, so a client's bug needs a rule that doesn't depend on reads. */
const clientCheckers = [...checkers, 'OUTCOME'] as const;

/** S1 and S3 hold the command. S2 deposes S1 but cannot win the election. Later S3 becomes leader. */
const deposedWithPendingCommand = (operation: KvOperation, leaderlessMs = LEADERLESS_MS): Scenario => ({
  ...threeServers,
  name:
    `the leader steps down with a ${operation.type} in its log, and a later leader commits ` +
    `it${leaderlessMs < LEADERLESS_MS ? ' while the client is still retrying' : ''}`,
  situations: [
    inOrder(
      'S1 stepped down with the command in its log, and S3 committed it',
      appendsUpdate('S1'),
      becomes('S1', 'follower'),
      becomes('S3', 'leader'),
      commits('S3'),
    ),
  ],
  script: [
    ...startWithBothClients,
    note('what S1 appends reaches S3, but S1 does not learn of that'),
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S2', 'S3'],
        ['S3', 'S2'],
        ['S3', 'S1'],
      ],
    },
    wait(20),
    submit('C1', operation),
    wait(100),
    note('S2 asks for votes: S1 hears of a later term, and leads no longer'),
    timeout('S2', 'election'),
    wait(leaderlessMs),
    note('S3 leads, and commits what it has'),
    healNetwork,
    ...takeOver('S3'),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
});

/**
 * If servers forward requests, C1 reaches the leader through S2. S1 commits the write, but its reply to S2 is lost.
 * @see forwardedOnce
 */
const forwarded: Scenario = {
  ...threeServers,
  name: "the leader's replies to a forwarding follower are lost; the leader commits the request and crashes",
  script: [
    ...startWithBothClients,
    partition([serverIds], { C1: ['S2', 'S3'] }),
    submit('C1', read('x')),
    wait(FAILOVER_MS),
    {
      do: 'cut',
      links: [
        ['C1', 'S1'],
        ['S1', 'C1'],
        ['C1', 'S3'],
        ['S1', 'S2'],
      ],
    },
    submit('C1', write('x', 1)),
    wait(60),
    crash('S1'),
    restart('S1'),
    healNetwork,
    note('S1 has forgotten who asked; nobody leads'),
    wait(LEADERLESS_MS),
    ...takeOver('S3'),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
};

const sendOnceToS2: ScriptStep = {
  do: 'inject',
  from: 'C2',
  to: 'S2',
  message: { ...write('y', 1), clientId: 'C2', seq: 1 } as KvRequest,
};

/**
 * Like `forwarded`, but the client sends once and trusts the reply, as Maelstrom's clients do. The solution's own
 * client might never trust a rejection, which would hide a wrong one.
 */
const forwardedOnce: Scenario = {
  ...allHoldEntry1(serverIds),
  clients: 2,
  name: "a client sends one request to a follower; if the follower forwards it, the leader's reply is lost",
  situations: [inOrder('S2 got the request before S1 crashed', receives('S2', 'C2'), crashes('S1'))],
  script: [
    ...startWithC1,
    { do: 'cut', links: [['S1', 'S2']] },
    sendOnceToS2,
    wait(60),
    crash('S1'),
    wait(LEADERLESS_MS),
  ],
};

const deposeS1WithoutTellingS2: readonly ScriptStep[] = [
  ...startWithC1,
  note('S3 asks S1 for its vote: S1 hears of a later term, and leads no longer. S2 has not heard of that'),
  {
    do: 'cut',
    links: [
      ['S1', 'S3'],
      ['S1', 'S2'],
      ['S3', 'S2'],
      ['S2', 'S3'],
    ],
  },
  timeout('S3', 'election'),
  wait(30),
  partition([['S1', 'S2'], ['S3']]),
];

/** S1 rejects a write forwarded by S2. A duplicate of that message arrives when S1 leads again. */
const forwardedTwice: Scenario = {
  ...threeServers,
  network: { duplication: 1, lateMsMax: 3 * GIVE_UP_MS },
  name:
    'a follower may forward a write to a former leader, which rejects it; a duplicate arrives when that server ' +
    'leads again',
  situations: [
    inOrder(
      "the write began between S1's two terms as leader",
      becomes('S1', 'follower'),
      begins('C1', write('x', 1)),
      becomes('S1', 'leader'),
    ),
  ],
  script: [
    ...deposeS1WithoutTellingS2,
    submit('C1', write('x', 1)),
    wait(GIVE_UP_MS),
    healNetwork,
    ...takeOver('S1'),
    wait(2 * GIVE_UP_MS),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
};

/** Like `forwardedTwice`, but the client sends once, since a retry would get the write executed anyway. */
const duplicateAfterRejection: Scenario = {
  ...allHoldEntry1(serverIds),
  clients: 2,
  network: { duplication: 1, lateMsMax: GIVE_UP_MS },
  name: 'a client sends one request to a follower; a forwarded copy is rejected, but its duplicate reaches a leader',
  situations: [
    inOrder(
      "S2 got the request between S1's two terms as leader",
      becomes('S1', 'follower'),
      receives('S2', 'C2'),
      becomes('S1', 'leader'),
    ),
  ],
  script: [...deposeS1WithoutTellingS2, sendOnceToS2, wait(60), healNetwork, ...takeOver('S1'), wait(GIVE_UP_MS)],
};

test('does not report failure for a command that may still commit', async () => {
  for (const scenario of [
    deposedWithPendingCommand(write('x', 1)),
    deposedWithPendingCommand(cas('x', 0, 1)),
    forwarded,
    forwardedOnce,
    forwardedTwice,
    duplicateAfterRejection,
  ])
    await simulate({ scenario, checkers: clientCheckers, seeds: 1 });
  await simulate({ scenario: deposedThenLeaderless, checkers: clientCheckers, seeds: 1 });
});

/** The operation executes but its reply is lost. Another client writes before a reply gets through. */
const repliesLost = (operation: KvOperation): Scenario => ({
  ...threeServers,
  name: `the reply to a ${operation.type} is lost, and the client retries after another client has written`,
  situations: [
    inOrder(
      'C1 retried after a reply was lost and C2 had begun to write',
      undelivered('C1'),
      begins('C2', write('x', 0)),
      sends('C1'),
    ),
  ],
  script: [
    ...startWithBothClients,
    dropRepliesToC1,
    submit('C1', operation),
    wait(40),
    submit('C2', read('x')),
    wait(40),
    submit('C2', write('x', 0)),
    wait(40),
    note('from here on C1 gets its replies'),
    healNetwork,
    wait(1000),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    submit('C1', read('x')),
    wait(OPERATION_MS),
  ],
});

/**
 * The reply to a cas is lost, and no other client writes. A second execution would fail, because the first has changed
 * the value.
 * @see overwrittenBeforeRetry
 */
const ownReplyLost: Scenario = {
  ...threeServers,
  name: 'the reply to a cas is lost, and the client retries',
  script: [
    ...startWithBothClients,
    dropRepliesToC1,
    submit('C1', cas('x', 0, 1)),
    wait(60),
    healNetwork,
    wait(1000),
    submit('C2', read('x')),
    wait(OPERATION_MS),
  ],
};

/**
 * Catches a client that awaits between receiving a reply and completing the operation, and so completes it once per
 * reply.
 */
const simultaneousReplies: Scenario = {
  ...threeServers,
  name: "the replies to several attempts of a write arrive at once, and the client's disk is slow",
  situations: [
    inOrder(
      'two attempts succeeded before C1 got a reply',
      successFor('C1', write('x', 1)),
      successFor('C1', write('x', 1)),
      receivesReply('C1'),
      finishes('C1'),
    ),
  ],
  script: [
    ...startWithBothClients,
    ...hold(serverIds, ['C1']),
    submit('C1', write('x', 1)),
    wait(FAILOVER_MS),
    slowDisk('C1', 20),
    release,
    wait(30),
    submit('C1', read('x')),
    wait(OPERATION_MS),
  ],
};

/**
 * S1's delayed reply to an earlier read arrives after C1 has completed that read elsewhere and started another.
 * @see duplicatedResult
 */
const lateReply = (loseLeader: ScriptStep): Scenario => ({
  ...threeServers,
  network: fixedDelay,
  name: 'the reply to an earlier read arrives after the client has started its next read',
  script: [
    ...startWithBothClients,
    note('what S1 answers to C1 is held back'),
    ...hold(['S1'], ['C1']),
    submit('C1', read('x')),
    wait(OPERATION_MS),
    loseLeader,
    ...takeOver('S2'),
    submit('C2', write('x', 1)),
    wait(FAILOVER_MS),
    note('C1 reads again, and the old answers arrive'),
    submit('C1', read('x')),
    wait(1),
    release,
    wait(OPERATION_MS),
    ...healAll,
  ],
});

test('executes an operation once, even if the client retries', async () => {
  for (const scenario of [repliesLost(write('x', 1)), repliesLost(cas('x', 0, 1)), ownReplyLost])
    await simulate({ scenario, checkers: clientCheckers, seeds: 2 });
  await simulate({ scenario: deposedWithPendingCommand(cas('x', 0, 1), 50), checkers: clientCheckers, seeds: 1 });
  await simulate({ scenario: simultaneousReplies, checkers: clientCheckers, seeds: 1 });
  // A crashed leader can't serve the stale reads that step 6 is about.
  await simulate({ scenario: lateReply(crash('S1')), checkers: clientCheckers, seeds: 1 });
  await simulateAll({
    scenarios: [
      overwrittenBeforeRetry(write('x', 1)),
      overwrittenBeforeRetry(cas('x', 0, 1)),
      deposedThenRetried,
      duplicatedResult,
      twoResultsAtOnce,
    ],
    checkers: clientCheckers,
    seeds: 1,
  });
});

/**
 * The leader commits the operation and crashes before a reply gets through. A long period without a leader follows.
 * @see resultLostThenRejected
 */
const leaderCrashesAfterCommit: Scenario = {
  ...threeServers,
  name: 'the first attempt gets no reply, and then the cluster has no leader',
  script: [
    ...startWithBothClients,
    dropRepliesToC1,
    submit('C1', write('x', 1)),
    wait(100),
    crash('S1'),
    restart('S1'),
    healNetwork,
    note('S1 has forgotten who asked; nobody leads'),
    wait(LEADERLESS_MS),
    ...takeOver('S2'),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
};

test('does not report failure when an earlier attempt got no reply', async () => {
  await simulate({ scenario: leaderCrashesAfterCommit, checkers: clientCheckers, seeds: 1 });
  await simulate({ scenario: resultLostThenRejected, checkers: clientCheckers, seeds: 1 });
  await simulateAll({ scenarios: [1, 2].map(duplicatedErrors), checkers: clientCheckers, seeds: 1 });
});

const allRepliesLost = (operation: KvOperation): Scenario => ({
  ...threeServers,
  name: `a ${operation.type} is submitted, and all replies are lost`,
  situations: [inOrder('the result was lost', successFor('C1', operation), undelivered('C1'))],
  script: [
    ...startWithBothClients,
    dropRepliesToC1,
    submit('C1', operation),
    wait(GIVE_UP_MS),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    healNetwork,
    wait(1000),
  ],
});

const neverArrives = (operation: KvOperation): Scenario => ({
  ...threeServers,
  name: `a ${operation.type} reaches no server`,
  situations: [inOrder('C1 began the operation before C2 read', begins('C1', operation), successFor('C2', read('x')))],
  script: [
    ...startWithBothClients,
    partition([serverIds], { C1: [] }),
    submit('C1', operation),
    wait(GIVE_UP_MS),
    submit('C2', read('x')),
    wait(OPERATION_MS),
    healNetwork,
    wait(1000),
  ],
});

test('reports an operation as unknown when no reply arrives', async () => {
  for (const scenario of [allRepliesLost(write('x', 1)), neverArrives(write('x', 1)), neverArrives(cas('x', 0, 1))])
    await simulate({ scenario, checkers: clientCheckers, seeds: 1 });
  await simulate({ scenario: resultLostThenSilence, checkers: clientCheckers, seeds: 1 });
  await simulate({ scenario: writeAfterLostResult, checkers: clientCheckers, seeds: 1 });
});

// Progress.

/**
 * Waits for a term after S1's and at least four applied entries: entry 1, S1's no-op and write, and the next no-op.
 * Reads may add more.
 */
const untilProgress = (nodes: readonly NodeId[], otherwise: string): ScriptStep =>
  until(
    nodes.flatMap((node) => [
      { node, field: 'currentTerm', atLeast: 3 },
      { node, field: 'lastApplied', atLeast: 4 },
    ]),
    otherwise,
  );

/** Submits a series of writes. The client skips any that arrive while it is busy. */
const submitWrites = (client: NodeId, values: readonly number[]): readonly ScriptStep[] =>
  values.flatMap((value) => [submit(client, write('y', value)), wait(100)]);

/** The majority makes progress while the minority stalls. All servers converge after the partition heals. */
const leaderInMinority: Scenario = {
  ...threeServers,
  name:
    'the leader and its client are partitioned; the others elect a new leader and commit enough writes for a ' +
    'snapshot',
  script: [
    ...startWithBothClients,
    partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
    submit('C1', write('x', 'lost or not')),
    { do: 'free-timers' },
    wait(1000),
    ...submitWrites('C2', [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]),
    // C2 may spend all this time trying S1. `leaderLost` tests that clients fail over.
    untilProgress(
      ['S2', 'S3'],
      'S2 and S3 are a majority, so they must elect a leader and apply its entries without S1',
    ),
    healNetwork,
    untilProgress(serverIds, 'every server must catch up once the partition heals'),
    submit('C2', write('x', 'after')),
    wait(OPERATION_MS),
    crash('leader'),
    wait(500),
    submit('C2', cas('x', 'after', 'later')),
    wait(3 * OPERATION_MS),
    restart('crashed'),
  ],
};

/** C1's leader permanently stops serving requests. C1 must find the new leader in the remaining majority. */
const leaderLost = (name: string, fault: ScriptStep, newLeader: NodeId = 'S2'): Scenario => ({
  ...threeServers,
  name,
  script: [...startWithC1, fault, ...takeOver(newLeader), { do: 'free-timers' }],
  *reactions(run) {
    // Entry 1, S1's no-op, C1's first write, the next leader's no-op, and one more write by C1.
    const index = 5;
    const hasApplied = (): boolean => Number(run.state(newLeader)?.['lastApplied']) >= index;
    const ignored: number[] = [];
    // A client that tries only one server per operation needs several operations.
    for (const value of [1, 2, 3]) {
      if (!run.isFree('C1')) ignored.push(value);
      yield* [submit('C1', write('x', value)), wait(GIVE_UP_MS)];
    }
    // A client with long timeouts was still busy, so it gets those operations again.
    for (const value of ignored) {
      yield { do: 'await', isReached: () => hasApplied() || run.isFree('C1'), withinMs: LEADERLESS_MS };
      if (!hasApplied()) yield submit('C1', write('x', value));
    }
    yield until(
      [{ node: newLeader, field: 'lastApplied', atLeast: index }],
      `C1 must find the new leader, so that ${newLeader} applies one of its writes`,
      raftRules.clientRetries,
    );
    yield* healAll;
  },
});

/**
 * S2 keeps redirecting to S1. Catches a client that tries the next server after a timeout and follows every hint, and
 * so loops between the two.
 */
const staleLeaderHint: Scenario = {
  ...leaderLost(
    'the leader and S2 are partitioned from the other three; S2 redirects clients to the old leader',
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    'S3',
  ),
  ...allHoldEntry1([...serverIds, 'S4', 'S5']),
};

test('makes progress with a majority and catches up after a partition', async () => {
  await simulate({ scenario: leaderInMinority, checkers: clientCheckers, seeds: 1 });
  await simulate({
    scenario: leaderLost('the leader crashes and stays down; its client keeps sending writes', crash('S1')),
    checkers: clientCheckers,
    seeds: 1,
  });
  await simulate({
    scenario: leaderLost(
      'the leader is partitioned from the other servers, but its client can still reach it',
      partition([['S1'], ['S2', 'S3']]),
    ),
    checkers: clientCheckers,
    seeds: 1,
  });
  await simulate({ scenario: staleLeaderHint, checkers: clientCheckers, seeds: 1 });
  // The runs above lose S1, which a client may never ask.
  await simulateAll({
    scenarios: [failover('S2', 'S3', 'S1'), failover('S3', 'S4', 'S2'), failover('S5', 'S1', 'S3')],
    checkers: clientCheckers,
    seeds: 1,
  });
});

// Combined faults.

const operationOf = (count: number): KvOperation => {
  const key = count % 3 === 0 ? 'y' : 'x';
  const value = count % 5;
  switch ((count * 7) % 10) {
    case 0:
    case 1:
    case 2:
    case 3:
      return read(key);
    case 4:
    case 5:
    case 6:
      return write(key, value);
    default:
      return cas(key, (count + 2) % 5, value);
  }
};

const randomFaults: Scenario = {
  name: 'five servers and four clients with lost, duplicated and late messages, crashes, pauses and partitions',
  servers: 5,
  clients: 4,
  network: { loss: 0.03, duplication: 0.05, late: 0.03 },
  machine: { workMsMin: 0, workMsMax: 3 },
  faults: {
    kinds: [
      'crash',
      'crash',
      'pause',
      'split',
      'isolate',
      'isolate',
      'one-way',
      'bridge',
      'flapping',
      'slow-disk',
      'slow-machine',
    ],
    episodes: 6,
    forMs: 2500,
  },
  workload: { everyMs: 100, command: operationOf },
  settleWithinMs: 20_000,
  mustAnswer: true,
};

const driftingClocks: Scenario = {
  ...randomFaults,
  name: 'five servers and four clients with random faults and clock drift',
  clockRates: { S1: 0.8, S2: 1.2, S3: 1, S4: 0.9, S5: 1.1 },
};

test('stays linearizable despite crashes, partitions and message loss', async () => {
  await simulate({ scenario: lateReply(partition([['S1'], ['S2', 'S3']], { C2: ['S2', 'S3'] })), checkers, seeds: 1 });
  await simulate({ scenario: randomFaults, checkers, seeds: 2 });
  await simulate({ scenario: driftingClocks, checkers, seeds: 2 });
  await simulate(simulationOf(space, { servers: 1, faults: ['reboot'], levels: ['erratic state machines'] }));
  await simulate(simulationOf(space, { servers: 2, faults: ['isolate'], levels: ['one client'] }));
  await simulateAll(idleRuns(space, { servers: 3, levels: ['one client'] }));
  await simulateAll({ ...outlastingRuns(space), seeds: 2 });
  await simulateAll(sizedRuns(sizes));
});
