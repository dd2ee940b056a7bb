import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a test case failed because the code accepted evidence that lacks valid signatures, or whose two votes don't
 * conflict.
 */
const acceptsInvalidEvidence = ({ rows }: Evidence): boolean =>
  rows({
    test: 'identifies the sender by the signature and ignores forged messages',
    kind: ['false-accusation', 'invalid-evidence'],
  }).length > 0 ||
  rows({
    test: 'returns evidence only for two digests of one signer, type and slot',
    tag: 'no-signed-conflict',
    kind: 'false-accusation',
  }).length > 0 ||
  rows({ test: 'accepts valid evidence and rejects invalid evidence', tag: 'no-signed-conflict', kind: 'result' }).some(
    ({ value }) => value === true,
  );

export const mistake: Mistake = {
  id: 'L18-HEARSAY',
  title: 'invalid evidence is accepted',
  symptom:
    "A Byzantine replica sends a forged vote, a vote under another replica's name, or two encodings of the same vote. Correct replicas then accuse a correct replica.",
  why: 'The message looks like evidence, or a trusted replica forwarded the vote. Or the code compares whole objects or their JSON text, which can differ for the same vote.',
  hints: [
    'Two votes seem to prove that a replica has lied. What must you check about each vote, and what about the pair, so that a correct replica is never blamed?',
    "Two votes prove a lie only if one replica has signed both, with different digests for the same kind, view and sequence number. Anyone can check a signature, but another replica's claim proves nothing (Castro & Liskov 1999, §2, §5.2).",
    "Call ctx.verify on every vote before you compare or store it. Identify the voter by `signer`, not by `replica`. Two votes are evidence only if they have the same signer, type, view and seq, and different digests. Don't compare the whole votes: two copies of one vote may be encoded differently.",
  ],
  fixes: {
    observe:
      "In observe, return null unless ctx.verify accepts the vote, and don't store a forged one. Identify the voter by `signer`, not by `replica`. Report a conflict only if the digests differ; don't compare the whole votes.",
    verifyEvidence:
      'In verifyEvidence, return true only if both votes pass ctx.verify, have the same signer, type, view and seq, and have different digests. Compare nothing else.',
    onMessage:
      "In onMessage, keep only evidence that observe returns, or that verifyEvidence accepts. Don't trust a notice because of who sent it.",
  },
  source: 'Castro & Liskov 1999, §2',
  step: 1,
  affects: ['observe', 'verifyEvidence', 'onMessage', 'report'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the code accepts evidence whose votes are forged, have different signers or have the same digest',
      seen: acceptsInvalidEvidence,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a replica made an accusation based on a forged vote, or on two votes with the same digest',
      seen: ({ broke, pbft }) =>
        broke('ACCURACY') &&
        pbft.accusations.some(({ flaw }) => flaw === 'signer' || flaw === 'digest' || flaw === 'none in its fields'),
    },
  ],
};
