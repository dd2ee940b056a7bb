import { ask, crash, expect, inOrder, raftRules, restart, stepsWithin, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { Index } from '#tasks/task-07-apply-channel';
import { cas, entriesOf, fromClient, get, retriedRequests, set } from './calls.ts';

export const { until, elect } = stepsWithin(3000);

export const threeServers = ['S1', 'S2', 'S3'];

/** A generous bound for two messages of at most 10 ms each, and a write of at most 2 ms. */
export const ROUND_TRIP_MS = 40;

export const committed = (node: string, index: Index) => [{ node, field: 'commitIndex', atLeast: index }];

/** Waits until all of `nodes` have applied entry `index`. */
export const haveApplied = (nodes: readonly string[], index: Index): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'lastApplied', atLeast: index })),
    `${nodes.join(', ')} must apply the entries up to ${index}`,
    raftRules.applying,
  );

/** Makes each command take `byMs` longer on these servers. */
export const slowMachines = (byMs: number, nodes: readonly string[] = threeServers): readonly ScriptStep[] =>
  nodes.map((node): ScriptStep => ({ do: 'slow-machine', node, byMs }));

/** Starts every server with `length` entries of term 1. */
export const backlog = (length: number): NonNullable<Scenario['start']> => {
  const log = entriesOf(
    Array.from({ length }, (_, i) => set(`k${i % 4}`, i)),
    1,
  );
  return Object.fromEntries(threeServers.map((id) => [id, { currentTerm: 1, log }]));
};

const expectS1StillLeads: readonly ScriptStep[] = [
  expect(
    threeServers.map((node) => ({ node, field: 'currentTerm', is: 2 })),
    'every server must stay in term 2, because applying entries must not delay heartbeats',
    raftRules.offPath,
  ),
  expect(
    [{ node: 'S1', field: 'role', is: 'leader' }],
    'S1 must stay the leader while the servers apply entries',
    raftRules.offPath,
  ),
];

/** Forty entries commit at once. A follower campaigns after 150 to 300 ms without a heartbeat. */
const largeCommit: Omit<Scenario, 'name'> = {
  servers: 3,
  start: backlog(40),
  script: [
    ...elect('S1', 2),
    wait(60),
    ask('S1', { command: fromClient('c1', 1, set('x', 1)) }),
    wait(380),
    ...expectS1StillLeads,
    ask('S1', { command: fromClient('c1', 2, get('x')) }),
    wait(500),
    ...expectS1StillLeads,
  ],
  settleWithinMs: 8000,
};

/** The large commit with slow state machines, and with slow disks. */
export const largeCommits: readonly Scenario[] = [
  {
    ...largeCommit,
    name: 'forty entries are committed at once, and each takes 50 ms to apply',
    machine: { workMsMin: 50, workMsMax: 50 },
  },
  {
    ...largeCommit,
    name: 'forty entries are committed at once, and a write takes 20 ms',
    disk: { writeMsMin: 20, writeMsMax: 20 },
  },
];

/** Starts every server with all requests in its log, including the retries. */
const startWithRequests: NonNullable<Scenario['start']> = Object.fromEntries(
  threeServers.map((id) => [id, { currentTerm: 1, log: entriesOf(retriedRequests, 1) }]),
);

/**
 * S2 crashes while it applies a log with retries, and later all servers crash. Each replay must rebuild the same
 * machine and sessions.
 */
export const crashInABatch: Scenario = {
  name: 'S2 crashes while it applies ten entries; then all servers crash',
  situations: [
    inOrder(
      'S2 crashed after it had begun to apply',
      { node: 'S2', departure: { kind: 'apply' } },
      { node: 'S2', kind: 'crash' },
      { node: 'S1', kind: 'crash' },
    ),
  ],
  servers: 3,
  manualTimers: ['election'],
  start: startWithRequests,
  machine: { workMsMin: 5, workMsMax: 20 },
  script: [
    ...elect('S1', 2),
    wait(60),
    ask('S1', { command: fromClient('c3', 6, get('k')) }),
    // S2's first two effects store and acknowledge entry 11.
    { do: 'crash', node: 'S2', afterEffects: 5 },
    wait(120),
    crash('S2'),
    restart('S2'),
    haveApplied(threeServers, 11),
    ...threeServers.map(crash),
    ...threeServers.map(restart),
    wait(5),
    ...elect('S2', 3),
    ask('S2', { command: fromClient('c3', 6, get('k')) }),
    ask('S2', { command: fromClient('c1', 2, cas('k', 1, 2)) }),
    wait(30),
    crash('S2'),
    restart('S2'),
    wait(5),
    ...elect('S3', 4),
    ask('S3', { command: fromClient('c2', 2, cas('k', 1, 3)) }),
    wait(100),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};
