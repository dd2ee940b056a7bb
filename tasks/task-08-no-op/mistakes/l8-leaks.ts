import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-LEAKS',
  title: "the new entry's command is not a plain no-op: it has another op, or a clientId and a seq",
  symptom:
    'An unexpected key appears, an entry fails as an unknown operation, or the sessions contain a client that does not exist.',
  why: 'Any entry of the new term would commit the earlier ones, so a marker key or an invented command seems just as good.',
  hints: [
    'Every server applies your entry like any other. What is different afterwards: a key, a result, a session?',
    "The leader's first entry in a term is replicated and applied like any other, but must change nothing (Raft §8). Only real clients have sessions (§8, thesis §6.3).",
    'Use the command { op: "noop" }. Leave out clientId and seq: together they open a session. You may add other fields.',
  ],
  source: 'Raft §8',
  step: 1,
  affects: ['onElected'],
};
