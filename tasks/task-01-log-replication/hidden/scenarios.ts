import { allHoldEntry1, inOrder, logOf, put, raftRules } from '#harness/suite';
import { ask, connect, crash, hold, note, say, slowDisk, stepsWithin, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { AppendEntries } from '#tasks/task-01-log-replication';

export const { until, elect, keepsTermOfAnswer } = stepsWithin(3000);

/** Opens these one-way links, and cuts all others. */
export function openOnly(
  servers: readonly string[],
  ...links: readonly (readonly [from: string, to: string])[]
): ScriptStep {
  const isOpen = (from: string, to: string): boolean => links.some((link) => link[0] === from && link[1] === to);
  const all = servers.flatMap((from) => servers.filter((to) => to !== from).map((to) => [from, to] as const));
  return { do: 'cut', links: all.filter(([from, to]) => !isOpen(from, to)) };
}

/** S1 appends entries 10 to 12 while it is cut off. It must resend them, although no further command arrives. */
export const entriesLostInTransit: Scenario = {
  servers: 3,
  manualTimers: ['election'],
  start: Object.fromEntries(
    ['S1', 'S2', 'S3'].map((id) => [id, { currentTerm: 1, log: logOf(1, 1, 1, 1, 1, 1, 1, 1, 1) }]),
  ),
  name: 'the messages with entries 10 to 12 are lost',
  script: [
    ...elect('S1', 2),
    until(
      ['S2', 'S3'].map((node) => ({ node: 'S1', field: `matchIndex.${node}`, is: 9 })),
      'S1 must raise matchIndex to 9 for both followers',
      raftRules.replication,
    ),
    connect(['S1']),
    ask('S1', put('x')),
    ask('S1', put('y')),
    ask('S1', put('z')),
    wait(100),
    note('S2 is back first, so a majority needs the copy on the disk of S1'),
    connect(['S1', 'S2']),
    until(
      [{ node: 'S1', field: 'matchIndex.S2', is: 12 }],
      'S1 must resend entries 10 to 12 once it can reach S2 again, and raise matchIndex[S2] to 12',
      raftRules.replication,
    ),
    until(
      [{ node: 'S1', field: 'commitIndex', is: 12 }],
      "S1 must commit entries 10 to 12 once they are on its own disk and on S2's",
      raftRules.replication,
    ),
    connect(['S1', 'S2', 'S3']),
    until(
      ['S1', 'S2', 'S3'].map((node) => ({ node, field: 'commitIndex', is: 12 })),
      'every server must commit entries 10 to 12 once all servers are connected again',
      raftRules.replication,
    ),
  ],
};

/** S3's rejections pile up for 500 ms, and then reach S1 together. S1 must still repair S3's empty log. */
export const rejectionBurst = (order: 'oldest-first' | 'newest-first'): Scenario => ({
  servers: 3,
  manualTimers: ['election'],
  start: { S1: { currentTerm: 1, log: logOf(1, 1, 1) }, S2: { currentTerm: 1, log: logOf(1, 1, 1) } },
  name: `S3's log is empty; all its rejections arrive at once, ${order}`,
  situations: [
    inOrder(
      'several rejections were held back',
      { what: 'held', from: 'S3', to: 'S1', message: 'AppendEntries reply' },
      { what: 'held', from: 'S3', to: 'S1', message: 'AppendEntries reply' },
    ),
  ],
  script: [
    ...hold(['S3'], ['S1']),
    ...elect('S1', 2),
    note('S3 refuses one heartbeat after the other, but its answers are held back'),
    wait(500),
    note('they arrive while S3 hears nothing, so what S1 does about them shows in its next heartbeat'),
    { do: 'cut', links: [['S1', 'S3']] },
    { do: 'release', order },
    wait(10),
    connect(['S1', 'S2', 'S3']),
    until(
      [
        { node: 'S3', field: 'log.length', is: 3 },
        { node: 'S1', field: 'matchIndex.S3', is: 3 },
      ],
      'S1 must replicate its three entries to S3, and raise matchIndex[S3] to 3',
      raftRules.replication,
    ),
    ask('S1', put('x')),
    until(
      ['S1', 'S2', 'S3'].map((node) => ({ node, field: 'commitIndex', is: 4 })),
      'every server must commit entry 4',
      raftRules.replication,
    ),
  ],
});

/** A heartbeat from S3 to S1. Both servers have entry 1. */
const heartbeatOfTerm3: AppendEntries = {
  type: 'AppendEntries',
  term: 3,
  leaderId: 'S3',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [],
  leaderCommit: 1,
};

/** Another server becomes leader while S1 is still writing its own entry to disk. */
export const deposedWhileWriting: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3']),
  name: 'S1 is deposed while it writes a new entry to disk; S2 leads term 4',
  situations: [
    inOrder('S1 heard of term 3 during its write', {
      node: 'S1',
      event: { from: 'S3', message: { term: 3 } },
      isWriting: true,
    }),
  ],
  script: [
    ...elect('S1', 2),
    until(
      [{ node: 'S1', field: 'matchIndex.S2', is: 1 }],
      'S1 must raise matchIndex[S2] to 1 while it can reach S2',
      raftRules.replication,
    ),
    wait(25),
    note("S1's disk is slow, and nobody hears of its entry 2"),
    connect(['S2', 'S3']),
    slowDisk('S1', 400),
    ask('S1', put('x')),
    note('S3 wins term 3 and commits another entry 2 with S2'),
    ...elect('S3', 3),
    ask('S3', put('y')),
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 }],
      'S3 must commit entry 2 once it can reach a majority',
      raftRules.replication,
    ),
    note('S1 hears of term 3'),
    ...say('S3', ['S1'], heartbeatOfTerm3),
    wait(10),
    note('S1 and S2 hear each other when the write is done'),
    crash('S3'),
    connect(['S1', 'S2']),
    wait(1500),
    ...elect('S2', 4),
    wait(60),
  ],
};
