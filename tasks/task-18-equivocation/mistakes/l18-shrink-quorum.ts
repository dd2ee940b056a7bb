import type { Evidence, Mistake } from '#mistake';

/** Whether `isCertified` accepts too few votes only in the test cases where a replica has been accused. */
const shrinksQuorum = ({ rows }: Evidence): boolean =>
  rows({ test: 'still requires 2f + 1 votes after a replica is accused', kind: 'false-certificate' }).length > 0 &&
  rows({ test: 'requires 2f + 1 votes for a certificate, not just the most votes' }).length === 0;

export const mistake: Mistake = {
  id: 'L18-SHRINK-QUORUM',
  title: 'the quorum shrinks when a replica is accused',
  symptom:
    "After S4 is accused, the code accepts two votes as a certificate. If a correct replica is slow or hasn't seen the evidence, two certificates may share no correct replica.",
  why: 'An accused replica seems to be out of the cluster, so the code recomputes the quorum for n − 1. But replicas learn of the accusation at different times, so they no longer agree on the quorum.',
  fix: "Leave n, f and the quorum unchanged. You may ignore the accused replica's votes, but still require 2f + 1 votes from the others. There are at least that many correct replicas.",
  hints: [
    "S1 is accused, and S2 now assumes n = 3. How many votes does S2 require? What if one of those votes is S1's, and S1 sends S3 a vote for another request?",
    'A replica must not change the quorum size on its own. With n = 3f + 1, two certificates of 2f + 1 share a correct replica. Smaller certificates may not (Castro & Liskov 1999, §4.2).',
    'Require state.config.quorum votes, however many replicas are accused. Never change state.config.',
  ],
  fixes: {
    isCertified:
      "Compare the number of signers with state.config.quorum, however many replicas are accused. Don't compute a new n, f or quorum.",
    onMessage:
      'When you accuse a replica, only store the evidence and pass it on. Leave state.config unchanged: n, f and the quorum stay the same.',
  },
  source: 'Castro & Liskov 1999, §4.2',
  step: 3,
  affects: ['isCertified', 'onMessage'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'isCertified requires fewer votes once a replica is accused',
      seen: shrinksQuorum,
    },
  ],
};
