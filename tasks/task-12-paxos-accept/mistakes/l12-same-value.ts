import type { Evidence, Mistake } from '#mistake';

const acceptorTests = [
  'accepts unless a higher ballot was promised',
  'writes what it accepts to disk before it answers',
] as const;

/** Whether the acceptor fails only in the test cases where it has already accepted the same value. */
const failsOnlyOnSameValue = ({ rows }: Evidence): boolean => {
  const wrong = acceptorTests.flatMap((test) => rows({ test }));
  return wrong.length > 0 && wrong.every(({ tags }) => tags.includes('same-value-again'));
};

export const mistake: Mistake = {
  id: 'L12-SAME-VALUE',
  title: 'an acceptor that already has the value looks at the value instead of the ballot',
  symptom:
    'An acceptor has "a" of ballot 1. Asked for "a" under ballot 3, it says that it accepts, but keeps ballot 1, in memory or on disk. "a" is chosen under ballot 3. The next proposer is told of ballot 1, and proposes another value, of ballot 2.',
  why: 'The value is already there, so there seems to be nothing to do. But ballots decide which value the next proposer takes, and this ballot is new.',
  fix: 'Let only the ballot decide whether to accept. Write ballot and value every time, whatever was accepted before.',
  hints: [
    'S1 has (1, "a"), S3 has (2, "b"). S1 and S2 accept (3, "a"), so "a" is chosen. Then ballot 4 asks S1 and S3. What must S1 tell it?',
    'An acceptor accepts a proposal, which is a number together with a value. Its promise tells of the highest-numbered proposal that it has accepted (Paxos Made Simple §2.2).',
    'In onAccept, don’t compare v with acceptedV. Refuse any ballot below the promise, even if the value is the same. Otherwise set acceptedN and acceptedV, and persist.',
  ],
  source: 'Paxos Made Simple §2.2',
  affects: ['onAccept'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'only a value that the acceptor already has goes wrong',
      seen: failsOnlyOnSameValue,
    },
  ],
};
