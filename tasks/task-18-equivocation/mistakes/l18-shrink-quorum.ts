import type { Evidence, Mistake } from '#mistake';

/** Whether `isCertified` accepts too few votes only in the test cases where a replica has been accused. */
const shrinksQuorum = ({ rows }: Evidence): boolean =>
  rows({ test: 'counts as before when somebody is accused', kind: 'false-certificate' }).length > 0 &&
  rows({ test: 'lets certificates decide, and no plurality' }).length === 0;

export const mistake: Mistake = {
  id: 'L18-SHRINK-QUORUM',
  title: 'the quorum shrinks when a replica is accused',
  symptom:
    'S4 is caught lying, and from then on two votes make a certificate. While one correct replica is slow, or hasn’t heard of the accusation yet, two certificates may share no correct replica.',
  why: 'An expelled replica doesn’t vote any more, so it seems right to count again with n − 1. But the replicas don’t all expel it at the same time. And f is the number of faulty replicas among n: knowing one of them doesn’t make two others trustworthy.',
  fix: 'Leave n, f and the quorum as they are. You may ignore the culprit’s votes; then it takes 2f + 1 votes of the others, and there are at least that many correct replicas.',
  hints: [
    'S1 is accused, and S2 now counts with n = 3. How many votes does it ask for? And what if one of them is S1’s own, and S1 sends S3 a vote for another request?',
    'Replicas change the size of a quorum by agreement, never because of what one of them knows. With n = 3f + 1, two certificates of 2f + 1 share a correct replica; smaller ones need not (Castro & Liskov 1999, §4.2).',
    'Compare with state.config.quorum, and never change it, not even in report.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  affects: ['isCertified', 'onMessage'],
  signals: [
    { kind: 'test', weight: 4, says: 'fewer votes are enough as soon as a replica is accused', seen: shrinksQuorum },
    {
      kind: 'rule',
      weight: 1,
      says: 'two digests were prepared for one view and number',
      seen: ({ broke }) => broke('PREP-AGREE'),
    },
  ],
};
