import type { Evidence, Mistake } from '#mistake';

/** Whether only the test cases with a falsy value fail. */
const losesFalsyValues = ({ rows }: Evidence): boolean =>
  rows({ tag: 'falsy-value' }).length > 0 && rows({ withoutTag: 'falsy-value' }).length === 0;

export const mistake: Mistake = {
  id: 'L12-FALSY',
  title: 'a value that is 0, "", false or null counts as no value',
  symptom:
    'The value 0 is chosen. A promise reports it to the next proposer, which treats it as “no value” and gets ' +
    'its own value chosen.',
  why:
    '`if (acceptedV)` and `acceptedV ?? own` look natural, and they work for the non-empty strings that you try ' +
    'first.',
  fix: 'Check the ballot, not the value: acceptedN is null exactly when nothing was accepted.',
  hints: [
    "The acceptors have agreed that an account's balance is 0. Does your code see that as an accepted value?",
    'The proposer may use its own value only if no promise reports an accepted proposal (Paxos Made Simple ' +
      '§2.2, phase 2 (a)). A promise reports one whenever acceptedN is not null, regardless of the value.',
    "Compare acceptedN with null, never acceptedV, and don't use || or ?? on a value. state.chosen is an " +
      'object for the same reason: {v: null} differs from null.',
  ],
  source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  step: 1,
  affects: ['chooseValue'],
  signals: [{ kind: 'test', weight: 4, says: 'chooseValue loses a falsy value', seen: losesFalsyValues }],
};
