import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-LOCAL-TOKEN',
  title: 'tokens go back after a change of leader',
  symptom:
    'A new leader grants a low token. The storage server refuses its holder, and still accepts the previous one.',
  why: 'A local counter agrees on all replicas until one of them starts from a snapshot.',
  fix: 'Derive tokens only from replicated data.',
  hints: [
    'A server starts from a snapshot and becomes leader. What is its next token?',
    'A snapshot must contain everything that later results depend on (Raft §7).',
    'Use the entry’s index, or a counter in state.machine that no new term resets. Don’t use state.own or the clock.',
  ],
  source: 'Raft §7',
  affects: ['applyEntry', 'findExpired'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a token fails to rise only on a new leader',
      seen: ({ rows }) =>
        rows({ tag: 'new-server', kind: 'token' }).length > 0 && rows({ tag: 'same-server' }).length === 0,
    },
  ],
};
