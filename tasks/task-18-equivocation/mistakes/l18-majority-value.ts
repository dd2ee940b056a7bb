import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-MAJORITY-VALUE',
  title: 'a digest is certified with fewer than 2f + 1 votes, for example because it has a majority or the most votes',
  symptom:
    'One replica sees two votes for A and one for B, so it treats A as prepared or committed. Another sees two for B and one for A. Correct replicas decide differently.',
  why: 'When votes conflict, it seems natural to follow the majority. But a Byzantine replica votes for both sides, and each replica sees a different subset of the votes.',
  hints: [
    "In a cluster of four, S1 is Byzantine. S2 has only two votes, both for A: its own and S1's. How many votes for another digest may still be in flight?",
    'A certificate requires 2f + 1 replicas, because any two sets of 2f + 1 share a correct replica (Castro & Liskov 1999, §4.2). Two smaller sets may share no correct replica.',
    'Put the signers of the votes for candidate.digest into a Set, and compare its size with state.config.quorum. Ignore all other digests.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 3,
  affects: ['isCertified'],
};
