import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L3-SORT-LEX',
  title: 'indices are sorted as strings, so 10 comes before 9',
  symptom:
    'Everything works up to index 9. From index 10 on, commitIndex is sometimes too low and sometimes too high. When it is too high, committed entries can be lost.',
  why: "JavaScript's sort() compares items as strings unless you pass a comparator. For one-digit numbers, the order is the same.",
  hints: [
    'What does [9, 10, 2].sort() give in JavaScript?',
    'A majority of the servers must have an index that is numerically at least commitIndex (Raft Fig. 2, last rule for leaders).',
    'Pass sort() a numeric comparator, because it compares strings without one. (a, b) => b - a puts the highest index first.',
  ],
  source: 'Raft Fig. 2',
  step: 1,
  affects: ['quorumMatch'],
};
