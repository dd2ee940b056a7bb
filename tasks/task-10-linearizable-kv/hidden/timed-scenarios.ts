// The steps of the scripts in cluster.test.ts. They wait for fixed times.

import { allHoldEntry1, ask, heal, note, timeout, wait } from '#harness/suite';
import type { ScriptStep } from '#harness/suite';
import type { KvRequest, NodeId } from '#tasks/task-10-linearizable-kv';
import { readOp, serverIds, writeOp } from './calls.ts';
import { elect, LEASE_EXPIRY_MS, until } from './scenarios.ts';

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
