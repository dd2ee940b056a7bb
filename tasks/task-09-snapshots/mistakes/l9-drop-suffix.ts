import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-DROP-SUFFIX',
  title: 'installing a snapshot drops later entries, although the log matches the snapshot',
  symptom:
    'A follower has acknowledged entries past the end of a snapshot, and loses them when it installs that ' +
    'snapshot. The leader has counted those entries, so a committed entry may be lost.',
  why:
    'A snapshot replaces log entries, so clearing the log looks right. But that is correct only if the log is ' +
    'behind the snapshot or conflicts with it.',
  hints: [
    'The leader still counts on every entry that a follower has acknowledged. How can the follower tell whether ' +
      'its entries after the snapshot are safe to keep?',
    "A log that matches the snapshot's last index and term keeps its later entries. Any other log is discarded " +
      'completely (Raft Fig. 13, receiver 6 and 7).',
    'Before you discard anything, look up the term of your entry at lastIncludedIndex. If it equals ' +
      'lastIncludedTerm, keep the entries after it. If the term differs or the entry is missing, the new log is ' +
      'empty.',
  ],
  source: 'Raft §7, Fig. 13 (receiver 6)',
  step: 7,
};
