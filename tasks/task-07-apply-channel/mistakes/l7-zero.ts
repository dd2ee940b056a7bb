import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-ZERO',
  title: 'request number 0 is treated as a missing number',
  symptom:
    'A client starts counting at 0. Each retry of its first request is executed again, but no retry of a later one.',
  why: 'if (seq) looks like a check for a missing number, but it fails for 0 as well.',
  fix: 'Check whether seq is undefined, and whether there is a session, never whether they are truthy.',
  hints: [
    'Which requests are executed twice, and which number do they have?',
    'Each client numbers its requests, and a number that has been executed is not executed again (Raft §8). Nothing says that the first is 1.',
    'Look for conditions such as !seq, seq || …, or !session.seq. Compare with undefined in all of them.',
  ],
  source: 'Raft §8, thesis §6.3',
  affects: ['onCommitAdvanced'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'requests with the number 0 are executed again or too late, and all others are known',
      seen: ({ rows }) => rows().length > 0 && rows().every(({ tags }) => tags.includes('seq-zero')),
    },
  ],
};
