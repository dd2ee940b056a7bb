import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-NONDET',
  title: 'the code uses the real clock, real timers or unseeded random numbers',
  symptom:
    "The same seed gives a different run each time, so you can't reproduce a failure. A replayed server makes different decisions from the same events.",
  why: 'Date.now() and Math.random() are always available, and using them for a log line or a random wait looks harmless.',
  hints: [
    'If this server handled the same events again in the same order, would it behave the same way?',
    'A node must be deterministic: the same initial state and the same events must give the same final state (Schneider 1990, §1). So a node gets time and randomness only from ctx.',
    'Replace Date and performance with ctx.now(), Math.random with ctx.random(), and setTimeout with ctx.setTimer and a timer name. A pure function gets all its inputs as arguments, and needs no clock.',
  ],
  source: 'Schneider 1990, §1',
  step: 1,
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: "the code used a clock, random numbers or a timer that the seed doesn't control",
      seen: ({ found }) => found('G-NONDET'),
    },
  ],
};
