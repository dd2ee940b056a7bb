import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-HEARSAY',
  title: 'evidence is believed without checking the signatures of both its votes',
  symptom: 'A Byzantine replica pairs a real vote with a forged one. Correct replicas then accuse a correct replica.',
  why: 'The message looks like evidence, or a trusted replica forwarded it.',
  hints: [
    'Two votes seem to prove that a replica has lied. What must you check about each vote, and what about the pair, so that a correct replica is never blamed?',
    "Two votes prove a lie only if one replica has signed both, with different digests for the same kind, view and sequence number. Anyone can check a signature, but another replica's claim proves nothing (Castro & Liskov 1999, §2, §5.2).",
    'In verifyEvidence, call ctx.verify on first and on second. Return true only if both pass, have the same signer, type, view and seq, and have different digests.',
  ],
  source: 'Castro & Liskov 1999, §2',
  step: 5,
  affects: ['verifyEvidence', 'onMessage', 'report'],
};
