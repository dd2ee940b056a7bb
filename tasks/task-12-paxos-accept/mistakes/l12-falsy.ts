import type { Evidence, Mistake, WrongRow } from '#mistake';

const anyValueTest = 'takes any value for a value';
const hasFalsyValue = ({ tags }: WrongRow): boolean => tags.includes('falsy-value');

/** Whether choosing, learning or proposing a value fails only in the test cases with a falsy value. */
const losesFalsyValues = ({ rows }: Evidence): boolean =>
  (rows({ test: anyValueTest }).some(hasFalsyValue) &&
    rows({ test: anyValueTest }).every(hasFalsyValue) &&
    rows({ test: 'proposes the value of the highest ballot it is told of' }).length === 0 &&
    rows({ test: 'learns what a majority has accepted under one ballot' }).length === 0) ||
  (rows({ test: 'asks for one value under its ballot' }).length > 0 &&
    rows({ test: 'asks for one value under its ballot' }).every(hasFalsyValue));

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
    'The acceptors have agreed that an account’s balance is 0. Does your code see that as an accepted value?',
    'The proposer may use its own value only if no promise reports an accepted proposal (Paxos Made Simple ' +
      '§2.2, phase 2 (a)). A promise reports one whenever acceptedN is not null, regardless of the value.',
    'Compare acceptedN with null, never acceptedV, and don’t use || or ?? on a value. state.chosen is an ' +
      'object for the same reason: {v: null} differs from null.',
  ],
  source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  affects: ['chooseValue'],
  signals: [{ kind: 'test', weight: 4, says: 'chooseValue loses a falsy value', seen: losesFalsyValues }],
};
