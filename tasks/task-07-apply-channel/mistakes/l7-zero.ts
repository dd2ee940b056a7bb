import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-ZERO',
  title: 'seq 0 is treated as a missing seq',
  symptom:
    'A client starts its seq at 0. Retries of its first request are executed again, but retries of later requests are detected.',
  why: 'if (seq) looks like a check for a missing number, but it fails for 0 as well.',
  hints: [
    'Which requests are executed twice, and what is their seq?',
    'Each client numbers its requests, and each number is executed only once (Raft §8). A client may start at 0.',
    'Look for conditions such as !seq, seq || …, or !session.seq, which treat 0 as missing. Compare with undefined in all of them.',
  ],
  source: 'Raft §8, thesis §6.3',
  step: 3,
  affects: ['onCommitAdvanced'],
};
