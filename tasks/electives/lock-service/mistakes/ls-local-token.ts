import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-LOCAL-TOKEN',
  title: 'tokens stop rising after a change of leader',
  symptom:
    'A new leader grants a low token. The storage server rejects the new holder, and still accepts the previous holder.',
  why: 'A local counter has the same value on all replicas until one of them starts from a snapshot.',
  hints: [
    'A server starts from a snapshot and becomes leader. What is its next token?',
    'A snapshot must contain everything that later results depend on (Raft §7).',
    "Take each new token from the entry's index, or from a counter in state.machine that no new term resets. Don't use state.own or the clock.",
  ],
  source: 'Raft §7',
  step: 1,
  affects: ['applyEntry', 'findExpired'],
};
