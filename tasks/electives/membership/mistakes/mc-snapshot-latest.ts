import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-SNAPSHOT-LATEST',
  title: 'a snapshot stores a configuration from beyond its last entry',
  symptom: 'If that entry is overwritten, its configuration survives in the snapshot and is used again.',
  why: 'The current configuration is at hand, and is usually the same one.',
  fix: 'Ignore the entries after lastApplied.',
  hints: [
    'The snapshot ends at entry 5, and entry 6 is a configuration. What should remain if entry 6 is overwritten?',
    'A snapshot stores the configuration as of its last included entry (thesis §5.1).',
    'Search backwards from lastApplied, not from the end of the log.',
  ],
  source: 'Raft thesis §5.1',
  affects: ['snapshotConfiguration'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the snapshot gets the latest configuration in the log',
      seen: ({ rows }) =>
        rows({ tag: 'snapshot' }).length > 0 &&
        rows({ tag: 'snapshot' }).every(({ details }) => details['isLatest'] === true),
    },
  ],
};
