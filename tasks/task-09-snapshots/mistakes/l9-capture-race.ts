import type { Evidence, Mistake } from '#mistake';

/** Whether the servers' state machines diverge although all unit test cases (`rows`) pass, which suggests a race. */
function divergesOnlyInCluster({ broke, rows }: Evidence): boolean {
  return broke('REPLICAS') && rows().length === 0;
}

export const mistake: Mistake = {
  id: 'L9-CAPTURE-RACE',
  title: 'the snapshot’s index and its contents are from different moments',
  symptom:
    'A server that restores the snapshot has applied more or fewer entries than lastIncludedIndex says. So it applies some entries twice, or never.',
  why: 'The code copies the machine, awaits something, and then reads the index. Or it takes commitIndex, which runs ahead of the machine. Or it copies nothing, and the snapshot goes on changing with the machine.',
  fix: 'Copy machine and sessions and read lastApplied in one step, with no await in between, and let nothing change the copy afterwards.',
  hints: [
    'Which entry had this machine applied last when you copied it? And when the next entry is applied, does your copy stay as it was?',
    'A snapshot is the state machine’s state together with the last index that this state reflects (Raft §7, Fig. 12): lastApplied, at the moment of the copy.',
    'Read state.lastApplied, its term, state.machine and state.sessions with no await between them, and make a deep copy. If you have to await something, do it before or after. In restore, copy again, or the machine will change the snapshot.',
  ],
  source: 'Raft §7, Fig. 12',
  affects: ['takeSnapshot', 'compact'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the snapshot’s index counts entries that are committed but not applied yet',
      seen: ({ rows }) =>
        rows({ tag: 'commit-ahead-of-applied', field: 'lastIncludedIndex' }).some(({ value }) => value === 24),
    },
    {
      kind: 'test',
      weight: 4,
      says: 'a command that is applied later changes the snapshot',
      seen: ({ rows }) =>
        rows({ tag: 'applied-after-snapshot', kind: ['wrong-machine', 'wrong-sessions'], details: { index: 24 } })
          .length > 0 && rows({ tag: 'restored-after-restart' }).length === 0,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'a request that is executed later changes the sessions in the snapshot',
      seen: ({ rows }) =>
        rows({ tag: 'changed-after-capture', kind: 'later-sessions' }).length > 0 &&
        rows({ tag: 'restored-after-restart' }).length === 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'single calls are right, but when entries are applied meanwhile, snapshots of the same index hold different machines',
      seen: divergesOnlyInCluster,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'two servers with the same lastApplied had different machines',
      seen: ({ broke }) => broke('REPLICAS'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the snapshot’s index is commitIndex',
      find: (code) =>
        code
          .in('takeSnapshot')
          .fields('lastIncludedIndex')
          .find((value) => value.reads('commitIndex')),
      examples: {
        wrong: [
          'export function takeSnapshot({ commitIndex: index, machine }) { return { lastIncludedIndex: index, data: structuredClone(machine) }; }',
        ],
        right: [
          'export function takeSnapshot(s) { return { lastIncludedIndex: s.lastApplied, data: structuredClone(s.machine) }; }',
        ],
      },
    },
  ],
};
