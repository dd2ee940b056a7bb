// The steps and the shared scenarios of the scripts in cluster.test.ts. They wait for fixed times.

import { allHoldEntry1, ask, heal, hold, inOrder, note, raftRules, release, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { KvOperation, KvRequest, NodeId } from '#tasks/task-10-linearizable-kv';
import { readOp, serverIds, writeOp } from './calls.ts';
import { appendsUpdate, becomes, commits } from './event-checks.ts';
import { elect, LEASE_EXPIRY_MS, takeOver, until } from './scenarios.ts';

/** Time allowed for an operation without faults, including a redirect from a non-leader. */
export const OPERATION_MS = 150;

/** Time allowed for an operation whose client first tries an unresponsive server. */
export const FAILOVER_MS = 2000;

/** Time allowed for a client to give up. A client that retries forever gets its reply once the network heals. */
export const GIVE_UP_MS = 5000;
/** Time allowed for a client with backoff to give up. Cheap to simulate, because little happens without a leader. */
export const LEADERLESS_MS = 15_000;

/** Three servers and two clients. Only the script starts elections, and a final operation must get a result. */
export const timedCluster = {
  ...allHoldEntry1(serverIds),
  clients: 2,
  settleWithinMs: 20_000,
  mustAnswer: true,
} as const;

/** A fixed delay makes the script's timing exact. */
export const fixedDelay = { delayMsMin: 1, delayMsMax: 1 } as const;

type ReachableServers = Readonly<Record<NodeId, readonly NodeId[]>>;

/** Partitions the servers into `groups`. A client listed in `clientReach` is connected only to the given servers. */
export function partition(groups: readonly (readonly NodeId[])[], clientReach: ReachableServers = {}): ScriptStep {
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

/** Elects S1 in term 2 and lets C1 discover it. */
export const startWithC1: readonly ScriptStep[] = [
  wait(LEASE_EXPIRY_MS),
  ...elect('S1', 2),
  ask('C1', writeOp('x', 0)),
  wait(OPERATION_MS),
];

/** Elects S1 in term 2 and lets both C1 and C2 discover it. */
export const startWithBothClients: readonly ScriptStep[] = [...startWithC1, ask('C2', readOp('x')), wait(OPERATION_MS)];

/** Heals the network and enables the election timers. */
export const healAll: readonly ScriptStep[] = [heal, { do: 'free-timers' }];

export const askReads = (...clients: readonly NodeId[]): readonly ScriptStep[] =>
  clients.map((client) => ask(client, readOp('x')));

/** Submits a series of writes. The client skips any that arrive while it is busy. */
export const askWrites = (client: NodeId, values: readonly number[]): readonly ScriptStep[] =>
  values.flatMap((value) => [ask(client, writeOp('y', value)), wait(100)]);

/**
 * Waits for a term after S1's and at least four applied entries: entry 1, S1's no-op and write, and the next no-op.
 * Reads may add more.
 */
export const untilProgress = (nodes: readonly NodeId[], otherwise: string): ScriptStep =>
  until(
    nodes.flatMap((node) => [
      { node, field: 'currentTerm', atLeast: 3 },
      { node, field: 'lastApplied', atLeast: 4 },
    ]),
    otherwise,
  );

/** S2 starts an election as early as its clock allows. C2 then writes, and C1 reads from S1 immediately afterwards. */
export const earliestTakeover: readonly ScriptStep[] = [
  partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
  wait(135),
  timeout('S2', 'election'),
  wait(12),
  ask('C2', writeOp('x', 1)),
  wait(14),
  ask('C1', readOp('x')),
  wait(OPERATION_MS),
  ...healAll,
];

/** One attempt of a write, which bypasses the solution's client. */
export const sendOnceToS2: ScriptStep = {
  do: 'inject',
  from: 'C2',
  to: 'S2',
  message: { ...writeOp('y', 1), clientId: 'C2', seq: 1 } as KvRequest,
};

/** S1 steps down, but S2 still takes it for the leader, and may forward requests to it. */
export const deposeS1WithoutTellingS2: readonly ScriptStep[] = [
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

/**
 * S2 confirms S1's leadership, but the reply arrives only after a later leader has committed a write.
 * `outdatedConfirmation` states that situation.
 */
export const lateConfirmation = (readsBefore: number): Scenario => ({
  ...timedCluster,
  clients: 3,
  network: fixedDelay,
  name: `the replies that confirm the leader for read ${readsBefore + 1} arrive after a new leader is elected`,
  script: [
    ...startWithC1,
    ...Array.from({ length: readsBefore }, () => [ask('C3', readOp('x')), wait(OPERATION_MS)]).flat(),
    note('from here on the answers of S2 and S3 to S1 are held back'),
    ...hold(['S2', 'S3'], ['S1']),
    ask('C1', readOp('x')),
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
    ask('C2', writeOp('x', 1)),
    wait(14),
    note('C3 asks S1, and the old answers arrive at S1'),
    ask('C3', readOp('x')),
    wait(4),
    release,
    wait(OPERATION_MS),
    ...healAll,
  ],
});

/** S1 and S3 hold the command. S2 deposes S1 but cannot win the election. Later S3 becomes leader. */
export const deposedWithPendingCommand = (operation: KvOperation, leaderlessMs = LEADERLESS_MS): Scenario => ({
  ...timedCluster,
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
    ask('C1', operation),
    wait(100),
    note('S2 asks for votes: S1 hears of a later term, and leads no longer'),
    timeout('S2', 'election'),
    wait(leaderlessMs),
    note('S3 leads, and commits what it has'),
    heal,
    ...takeOver('S3'),
    ask('C2', readOp('x')),
    wait(OPERATION_MS),
    ...healAll,
  ],
});

/**
 * S1's delayed reply to an earlier read arrives after C1 has completed that read elsewhere and started another.
 * `duplicatedResult` states that situation.
 */
export const lateReply = (loseLeader: ScriptStep): Scenario => ({
  ...timedCluster,
  network: fixedDelay,
  name: 'the reply to an earlier read arrives after the client has started its next read',
  script: [
    ...startWithBothClients,
    note('what S1 answers to C1 is held back'),
    ...hold(['S1'], ['C1']),
    ask('C1', readOp('x')),
    wait(OPERATION_MS),
    loseLeader,
    ...takeOver('S2'),
    ask('C2', writeOp('x', 1)),
    wait(FAILOVER_MS),
    note('C1 reads again, and the old answers arrive'),
    ask('C1', readOp('x')),
    wait(1),
    release,
    wait(OPERATION_MS),
    ...healAll,
  ],
});

/** C1's leader permanently stops serving requests. C1 must find the new leader in the remaining majority. */
export const leaderLost = (name: string, fault: ScriptStep, newLeader: NodeId = 'S2'): Scenario => ({
  ...timedCluster,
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
      yield* [ask('C1', writeOp('x', value)), wait(GIVE_UP_MS)];
    }
    // A client with long timeouts was still busy, so it gets those operations again.
    for (const value of ignored) {
      yield { do: 'await', isReached: () => hasApplied() || run.isFree('C1'), withinMs: LEADERLESS_MS };
      if (!hasApplied()) yield ask('C1', writeOp('x', value));
    }
    yield until(
      [{ node: newLeader, field: 'lastApplied', atLeast: index }],
      `C1 must find the new leader, so that ${newLeader} applies one of its writes`,
      raftRules.clientRetries,
    );
    yield* healAll;
  },
});
