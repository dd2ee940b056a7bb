import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-SNAPSHOT-LATEST',
  title: 'a snapshot stores a configuration that comes after its last entry',
  symptom:
    'If a new leader overwrites that configuration entry, the configuration survives in the snapshot and is used again.',
  why: 'state.configuration is easy to use, and it is usually the right configuration.',
  hints: [
    'The snapshot ends at entry 5, and entry 6 is a configuration. What should remain if entry 6 is overwritten?',
    'A snapshot stores the configuration as of its last included entry (Raft thesis §5.1).',
    'In snapshotConfiguration, search backwards from lastApplied, not from the end of the log.',
  ],
  source: 'Raft thesis §5.1',
  step: 1,
  affects: ['snapshotConfiguration'],
};
