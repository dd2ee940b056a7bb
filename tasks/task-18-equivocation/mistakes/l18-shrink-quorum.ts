import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-SHRINK-QUORUM',
  title: 'the quorum shrinks when a replica is accused',
  symptom:
    "After S4 is accused, the code accepts two votes as a certificate. If a correct replica is slow or hasn't seen the evidence, two certificates may share no correct replica.",
  why: 'An accused replica seems to be out of the cluster, so the code recomputes the quorum for n − 1. But replicas learn of the accusation at different times, so they no longer agree on the quorum.',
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
};
