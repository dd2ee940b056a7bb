import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-NONDET',
  title: "a command or its result depends on the time, on random numbers or on the server's role",
  symptom:
    'Two servers apply the same entries but end in different states. A server that replays its log after a crash ends in a different state than before.',
  why: 'It is easy to read the clock or a random number while applying a command.',
  hints: [
    'Can two servers get different results from the same entries? Which line of your code could cause that?',
    'A replicated state machine must be deterministic. From the same starting state, the same sequence of commands must give the same state and results (Raft §2; Schneider 1990, §2).',
    "Run each entry's command exactly as it is in the log. Neither the command nor its result may depend on ctx.now, ctx.random, ctx.id or the role, because these differ between servers.",
  ],
  source: 'Raft §2; Schneider 1990 §2',
  step: 2,
  affects: ['applyCommitted'],
};
