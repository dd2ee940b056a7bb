import type { Evidence, Mistake } from '#mistake';

const certificateTest = 'lets certificates decide, and no plurality';

/** Whether the test cases show that `isCertified` accepts every real quorum, but also fewer votes. */
const acceptsTooFewVotes = ({ rows }: Evidence): boolean =>
  rows({ test: certificateTest, kind: 'false-certificate' }).length > 0 &&
  rows({ test: certificateTest, kind: 'certificate-missed' }).length === 0;

export const mistake: Mistake = {
  id: 'L18-MAJORITY-VALUE',
  title: 'the digest with the most votes wins, though it takes 2f + 1',
  symptom:
    'One replica sees two votes for A and one for B, so it takes A for prepared or committed. Another sees two for B and one for A. Correct replicas decide differently.',
  why: 'Once a contradiction is known, it seems natural to let the majority settle it. But a liar votes on both sides, and every replica sees a different selection of the votes.',
  fix: 'Count the different signers for this digest, and compare with `config.quorum`. How many votes the other digests have doesn’t matter.',
  hints: [
    'Four replicas, and S1 lies. S2 has votes for A from S1 and from itself, and no others. How many votes against A may still be on their way?',
    'A certificate takes 2f + 1 replicas, because any two sets of 2f + 1 share a correct one (Castro & Liskov 1999, §4.2). Two sets that are merely larger than their rivals may share none.',
    'Put the signers of the votes for candidate.digest into a Set, and compare its size with state.config.quorum. Ignore all other digests.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  affects: ['isCertified'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'fewer than 2f + 1 votes decide, though nobody is accused',
      seen: acceptsTooFewVotes,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'two digests were prepared for one view and number',
      seen: ({ broke }) => broke('PREP-AGREE'),
    },
  ],
};
