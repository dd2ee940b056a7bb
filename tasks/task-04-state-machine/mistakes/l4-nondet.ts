import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-NONDET',
  title: 'the state machine or its digest depends on the time, randomness, the server or key order',
  symptom:
    'Two servers apply the same entries but end in different states, or equal contents have different digests. A server that replays its log after a crash ends in a different state than before.',
  why: 'It is easy to read the clock or a random number while applying a command. Insertion order and locale-dependent sorting can also affect the digest, although they are not part of the contents.',
  hints: [
    'Can two servers get different results from the same entries, or different digests from the same keys and values? Which line of your code could cause that?',
    'A replicated state machine must be deterministic. From the same starting state, the same sequence of commands must give the same state and results (Raft §2; Schneider 1990, §2).',
    "The same commands must give the same results and the same digest on every server. So don't use ctx.now, ctx.random, ctx.id or the role when you apply commands. In the digest, sort all keys by code unit, including the keys of nested objects. Don't use localeCompare.",
  ],
  fixes: {
    digest:
      "Return the same string for the same keys and values, in whatever order they were written. keyOf from #harness does that. If you build the string yourself, sort all keys by code unit, including the keys of nested objects. Don't use localeCompare or Intl.Collator.",
    applyCommitted:
      "Run each entry's command exactly as it is in the log. Neither the command nor its result may depend on ctx.now, ctx.random, ctx.id or the role, because these differ between servers.",
  },
  source: 'Raft §2; Schneider 1990 §2',
  step: 3,
  affects: ['digest', 'applyCommitted'],
};
