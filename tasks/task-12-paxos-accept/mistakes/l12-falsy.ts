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
    'The value 0 is chosen. The next proposer is told of it, takes it for “nothing”, and gets its own value chosen instead.',
  why: 'if (acceptedV) and acceptedV ?? own are easy to read, and the values that one tries first are words.',
  fix: 'Check the ballot, not the value: acceptedN is null if nothing was accepted, and only then.',
  hints: [
    'The acceptors have agreed that the account’s balance is 0. What does your check for an accepted value say to that?',
    'If the responses report no proposals, the proposer may choose any value (Paxos Made Simple §2.2, phase 2 (a)). A proposal is there if its number is, whatever its value.',
    'Compare acceptedN with null, never acceptedV, and don’t use || or ?? on a value. The same goes for state.chosen: it is an object, so that a chosen null differs from no choice.',
  ],
  source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  affects: ['chooseValue'],
  signals: [
    { kind: 'test', weight: 4, says: 'such a value is lost, and others are not', seen: losesFalsyValues },
    {
      kind: 'code',
      weight: 1,
      says: 'this checks a value, not its ballot',
      find: (code) => {
        const chooseValue = code.in('chooseValue');
        return chooseValue.comparisons.find(
          ({ left, right }) =>
            left.means('promises[].acceptedV', '$1[].acceptedV') ||
            right.means('promises[].acceptedV', '$1[].acceptedV'),
        );
      },
      examples: {
        wrong: [
          'export function chooseValue(s, promises) { for (const p of promises) if (p.acceptedV !== null) return p.acceptedV; return s.proposal.v; }',
        ],
        right: [
          'export function chooseValue(s, promises) { for (const p of promises) if (p.acceptedN !== null) return p.acceptedV; return s.proposal.v; }',
        ],
      },
    },
  ],
};
