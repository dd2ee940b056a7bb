import { allHoldEntry1, inOrder, put, raftRules } from '#harness/suite';
import { ask, connect, crash, expect, hold, note, restart, stepsWithin, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { Index } from '#tasks/task-09-snapshots';
import { MANY_COMMANDS, RETAINED_MAX } from './calls.ts';

export const { until, elect } = stepsWithin(5000);

export const servers = ['S1', 'S2', 'S3'];
export const threeServers = allHoldEntry1(servers);

/** Sends `count` puts to `node`, one every `everyMs`. */
export function sendPuts(node: string, count: number, everyMs: number, first = 1): readonly ScriptStep[] {
  return Array.from({ length: count }, (_, i) => [ask(node, put(`k${first + i}`)), wait(everyMs)]).flat();
}

const hasApplied = (nodes: readonly string[], index: Index) =>
  nodes.map((node) => ({ node, field: 'lastApplied', is: index }));

export const untilApplied = (nodes: readonly string[], index: Index): ScriptStep =>
  until(hasApplied(nodes, index), `${nodes.join(', ')} must apply exactly the entries up to ${index}`);

export const expectBoundedLogs: ScriptStep = expect(
  servers.map((node) => ({ node, field: 'log.length', atMost: RETAINED_MAX })),
  `a server must keep at most ${RETAINED_MAX} applied entries in its log`,
  raftRules.compaction,
);

export const untilCompacted = (node: string, index: Index): ScriptStep =>
  until(
    [{ node, field: 'lastDiscardedIndex', atLeast: index }],
    `${node} must apply the commands and compact its log, so that at most ${RETAINED_MAX} applied entries remain`,
    raftRules.compaction,
  );

/** Checks matchIndex instead of the log length, because a server may discard any entry that it has applied. */
export const s3HasTwoEntries = until(
  [{ node: 'S1', field: 'matchIndex.S3', is: 2 }],
  'S1 must replicate entry 2 to S3, and raise matchIndex[S3] to 2',
);

export const restartAll: readonly ScriptStep[] = [...servers.map(crash), ...servers.map(restart)];

/** Each server starts an election in turn, so that a server with the longest log ends up as leader. */
export const campaignInTurn: readonly ScriptStep[] = ['S3', 'S2', 'S1'].flatMap((node): ScriptStep[] => [
  timeout(node, 'election'),
  wait(60),
]);

/** S3 falls so far behind that it needs a snapshot. */
export const leaveS3Behind = (disconnect: readonly ScriptStep[] = [connect(['S1', 'S2'])]): readonly ScriptStep[] => [
  ...elect('S1', 2),
  s3HasTwoEntries,
  ...disconnect,
  ...sendPuts('S1', MANY_COMMANDS, 8),
  untilCompacted('S1', 3),
];

/** S3 catches up from a snapshot and then continues with AppendEntries. */
export const laggingFollower: Scenario = {
  ...threeServers,
  name: 'S3 is paused for a while',
  situations: [inOrder('S3 got a snapshot', { node: 'S3', event: { message: { type: 'InstallSnapshot' } } })],
  network: { duplication: 0.2, late: 0.1 },
  script: [
    ...leaveS3Behind([{ do: 'pause', node: 'S3' }]),
    note('S3 comes back, and its machine is slow'),
    { do: 'slow-machine', node: 'S3', byMs: 15 },
    { do: 'resume', node: 'S3' },
    untilApplied(servers, 2 + MANY_COMMANDS),
    note('from here on AppendEntries will do'),
    ...sendPuts('S1', 6, 20, MANY_COMMANDS + 1),
    untilApplied(servers, 8 + MANY_COMMANDS),
    note('S1 is gone; S3 leads, with the log that it has received'),
    crash('S1'),
    ...elect('S3', 3),
    until(hasApplied(['S2', 'S3'], 9 + MANY_COMMANDS), "S2 and S3 must commit and apply S3's no-op without S1"),
  ],
};

/**
 * Catches two races. In the first, the code awaits the write of the new term and then installs a snapshot that is no
 * longer the newest. In the second, it restores a snapshot only after the write, so an older snapshot looks new during
 * that write.
 */
export const simultaneousSnapshots = (first: 'oldest' | 'newest'): Scenario => ({
  ...threeServers,
  name:
    'the leader of term 2 receives several snapshots from term 3 at the same ' +
    `time${first === 'newest' ? ', the newest first' : ''}`,
  situations: [
    inOrder(
      'a second snapshot arrived during the write for the first',
      { node: 'S3', event: { message: { type: 'InstallSnapshot' } } },
      { node: 'S3', event: { message: { type: 'InstallSnapshot' } }, isWriting: true },
    ),
  ],
  script: [
    ...elect('S3', 2),
    untilApplied(servers, 2),
    connect(['S1', 'S2']),
    ...elect('S1', 3),
    ...sendPuts('S1', MANY_COMMANDS, 8),
    untilCompacted('S1', 3),
    wait(20),
    note('nobody hears S3, and the snapshots that S1 sends to it are held back'),
    ...hold(['S1'], ['S3']),
    {
      do: 'cut',
      links: [
        ['S3', 'S1'],
        ['S3', 'S2'],
      ],
    },
    ...sendPuts('S1', MANY_COMMANDS, 8, MANY_COMMANDS + 1),
    wait(60),
    note(`they arrive, the ${first} first`),
    connect(servers),
    { do: 'release', order: `${first}-first` },
    wait(60),
    untilApplied(servers, 3 + 2 * MANY_COMMANDS),
  ],
});

/** A single server sends no messages, so it needs no function of a later step. */
export const compactsAlone: Scenario = {
  ...allHoldEntry1(['S1']),
  name: 'a single server compacts its log while it applies commands, and then restarts',
  machine: { workMsMin: 1, workMsMax: 2 },
  script: [
    ...elect('S1', 2),
    ...sendPuts('S1', MANY_COMMANDS, 2),
    wait(200),
    crash('S1'),
    restart('S1'),
    ...elect('S1', 3),
    wait(100),
  ],
};

/** S1 gets no reply and so sends no later entries, which a repeated snapshot would delete before step 7. */
export const installsOnce: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3']),
  name: "S3 has missed many commands, and gets the leader's snapshot",
  script: [
    connect(['S1', 'S2']),
    ...elect('S1', 2),
    ...sendPuts('S1', MANY_COMMANDS, 2),
    wait(300),
    ...hold(['S3'], ['S1']),
    connect(['S1', 'S3']),
    wait(120),
  ],
};
