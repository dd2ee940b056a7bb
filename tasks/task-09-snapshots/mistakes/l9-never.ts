import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-NEVER',
  title: 'the log grows without limit',
  symptom: 'Every applied command stays in the log. Memory and disk fill up, and each restart has more to read.',
  why:
    'A growing log breaks nothing for a long time. The code may take no snapshot, take only one, or take ' +
    'snapshots only on the leader. Or it takes snapshots but keeps the entries that they cover.',
  hints: [
    'Imagine that a server has been running for a year. Which line of your code shortens its log? On which ' +
      'servers does that line run?',
    'Each server snapshots its applied entries independently, and then discards its log up to ' +
      'lastIncludedIndex (Raft §7, Fig. 12). That keeps the log short.',
    'In compact, check whether lastApplied is at least snapshotThreshold above lastDiscardedIndex. If so, ' +
      'store a new snapshot in state.snapshot and drop the covered entries from state.log. Then set ' +
      "lastDiscardedIndex to the snapshot's last index, and persist. Do this in every role, and every time.",
  ],
  source: 'Raft §7, Fig. 12',
  step: 3,
  affects: ['compact'],
};
