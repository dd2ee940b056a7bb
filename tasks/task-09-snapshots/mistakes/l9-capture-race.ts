import type { Evidence, Mistake } from '#mistake';

/** Whether the servers' state machines diverge although all unit test cases (`rows`) pass, which suggests a race. */
function divergesOnlyInCluster({ broke, rows }: Evidence): boolean {
  return broke('REPLICAS') && rows().length === 0;
}

export const mistake: Mistake = {
  id: 'L9-CAPTURE-RACE',
  title: 'the snapshot’s data does not match its lastIncludedIndex',
  symptom:
    'A server that restores the snapshot has applied more or fewer entries than lastIncludedIndex says. So it applies some entries twice, or never.',
  why:
    'The code may copy the state machine, await something, and only then read the index. Or it uses commitIndex, ' +
    'which can be ahead of lastApplied. Or it makes no copy, so the snapshot changes with the state machine.',
  fix:
    'Copy the state machine and the sessions, and read lastApplied, with no await in between. Never modify the ' +
    'copy afterwards.',
  hints: [
    'Which entry had the state machine last applied when you copied it? Does your copy change when the next ' +
      'entry is applied?',
    'A snapshot holds the state machine’s state and the index of the last entry applied to it (Raft §7, Fig. ' +
      '12). That index is lastApplied at the moment of the copy.',
    'Read state.lastApplied, its term, state.machine and state.sessions with no await between them, and make a deep copy. If you have to await something, do it before or after. In restore, copy again, or the machine will change the snapshot.',
  ],
  source: 'Raft §7, Fig. 12',
  step: 2,
  affects: ['takeSnapshot', 'restore', 'compact'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the snapshot shares objects with the state that later commands change',
      seen: ({ rows }) => rows({ kind: 'shared-state' }).length > 0,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'lastIncludedIndex includes entries that are committed but not applied yet',
      seen: ({ rows }) =>
        rows({ tag: 'commit-ahead-of-applied', field: 'lastIncludedIndex' }).some(({ value }) => value === 24),
    },
    {
      kind: 'test',
      weight: 4,
      says: 'applying a later command changes the stored snapshot',
      seen: ({ rows }) =>
        rows({ tag: 'applied-after-snapshot', kind: ['wrong-machine', 'wrong-sessions'], details: { index: 24 } })
          .length > 0 && rows({ tag: 'restored-after-restart' }).length === 0,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'executing a later request changes the sessions in the stored snapshot',
      seen: ({ rows }) =>
        rows({ tag: 'changed-after-capture', kind: 'later-sessions' }).length > 0 &&
        rows({ tag: 'restored-after-restart' }).length === 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the unit tests pass, but state machines diverge in a running cluster',
      seen: divergesOnlyInCluster,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'two servers with the same lastApplied had different state machines',
      seen: ({ broke }) => broke('REPLICAS'),
    },
  ],
};
