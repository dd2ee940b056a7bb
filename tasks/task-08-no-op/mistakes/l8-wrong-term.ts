import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-WRONG-TERM',
  title: "the no-op does not have the leader's current term",
  symptom:
    'The no-op reaches every server, but nothing is committed, because the commit rule skips entries from other terms. Two different entries may also end up with the same index and term.',
  why: 'The code copies the term from the last log entry, or uses a term that it read before the election.',
  hints: [
    'Which entries may the leader of term 3 commit by counting replicas? Which term does your no-op have?',
    'A leader counts replicas only for entries from its current term (Raft §5.4.2). Every entry carries the term in which its leader created it (§5.3).',
    "In onElected, use state.currentTerm as the entry's term. Don't use the last entry's term, and don't add or subtract 1.",
  ],
  source: 'Raft §5.3, §5.4.2',
  step: 1,
  affects: ['onElected'],
};
