import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-INDEX',
  title: "a configuration's index is not the index of its entry",
  symptom: 'The server misjudges whether its configuration is committed, and replies or steps down at the wrong time.',
  why: 'Array positions start at 0 and shift with every snapshot, but log indices do not.',
  hints: [
    'Which entry is state.log[0] after a snapshot through entry 6?',
    "Log indices start at 1, and compaction doesn't change them (Raft thesis §5.1).",
    "Return the configuration's log index, not its position in state.log. The entry at position i has the index lastDiscardedIndex + i + 1.",
  ],
  source: 'Raft thesis §5.1',
  step: 1,
  affects: ['currentConfiguration', 'snapshotConfiguration'],
};
