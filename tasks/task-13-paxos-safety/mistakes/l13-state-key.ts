import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-STATE-KEY',
  title: 'the state key omits information, or depends on the order of events',
  symptom:
    'The search reports a broken protocol as safe, because it treats new states as already visited. Or it hits ' +
    'the step limit, because it treats visited states as new.',
  why:
    "JSON.stringify of the model's state looks like a complete key. But that state does not contain overwritten " +
    'votes. JSON.stringify also turns every Map and Set into {}.',
  hints: [
    'Two paths lead to the same state. On one of them, S2 voted for "a" before it voted for "b". Do the two ' +
      'paths get different keys? Do two orders of the same promises get the same key?',
    'You may skip a state only if a visited state leads to all the same violations. So the key must include ' +
      'everything that the rules check: the votes, promises and proposals so far (Paxos Made Simple §2.2, P1a, ' +
      'P2c).',
    "Build the key from the model's state and the set of past events. Convert the events to strings, and sort " +
      'them or put them into a Set. Then pass the state and the events to keyOf.',
  ],
  source: 'Paxos Made Simple §2.2',
  step: 5,
  affects: ['explore'],
};
