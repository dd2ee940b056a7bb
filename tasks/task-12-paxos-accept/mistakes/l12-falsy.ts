import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-FALSY',
  title: 'a value that is 0, "", false or null counts as no value',
  symptom:
    'The value 0 is chosen. A promise reports it to the next proposer, which treats it as “no value” and gets ' +
    'its own value chosen.',
  why:
    '`if (acceptedV)` and `acceptedV ?? own` look natural, and they work for the non-empty strings that you try ' +
    'first.',
  hints: [
    'Any value can be accepted, even 0 or null. Which field of a promise tells you whether the acceptor has accepted anything?',
    'The proposer may use its own value only if no promise reports an accepted proposal (Paxos Made Simple ' +
      '§2.2, phase 2 (a)). A promise reports one whenever acceptedN is not null, regardless of the value.',
    "To tell whether a value was accepted, compare acceptedN with null, never acceptedV. Don't use || or ?? on a " +
      'value. Wherever you test state.chosen, compare the object itself with null, and not its v.',
  ],
  source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  step: 1,
  affects: ['chooseValue'],
};
