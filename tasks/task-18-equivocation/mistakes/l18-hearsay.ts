import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a test case failed because the code accepted evidence that lacks valid signatures, or whose two votes don't
 * conflict.
 */
const acceptsInvalidEvidence = ({ rows }: Evidence): boolean =>
  rows({ test: 'believes signatures, and nothing else', kind: ['false-accusation', 'invalid-evidence'] }).length > 0 ||
  rows({ test: 'accuses nobody who has given one word a place', tag: 'no-signed-conflict', kind: 'false-accusation' })
    .length > 0 ||
  rows({ test: 'judges evidence by itself', tag: 'no-signed-conflict', kind: 'result' }).some(
    ({ value }) => value === true,
  );

export const mistake: Mistake = {
  id: 'L18-HEARSAY',
  title: 'an accusation is believed that its evidence does not prove',
  symptom:
    'A liar hands out a forged vote, a vote in another replica’s name, or two copies of the same vote that are written differently. Correct replicas then accuse a correct one.',
  why: 'The message looks like evidence, or the vote was passed on by a trusted replica. Or the code compares whole objects or their JSON text, and these may differ where the votes are the same.',
  fix: 'Verify both votes wherever they come from. Go by the signer, not by the name in `replica`, and compare only the digests.',
  hints: [
    'S4 sends you two votes and says that both are S2’s. What can you check about each of them by yourself?',
    'Signed messages convince third parties, and evidence needs exactly that; a MAC, or another replica’s claim, doesn’t do it (Castro & Liskov 1999, §2, §5.2). Two honest copies of one message may be written differently.',
    'Call ctx.verify on every single vote before you compare or store it, also on those inside evidence and those embedded in other messages. Then compare the two digests.',
  ],
  source: 'Castro & Liskov 1999, §2',
  affects: ['observe', 'verifyEvidence', 'onMessage', 'report'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it accepts as evidence votes that one replica has not signed, or that have the same digest',
      seen: acceptsInvalidEvidence,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a replica accused another because of a vote that the other had not signed, or of the same digest twice',
      seen: ({ broke, pbft }) =>
        broke('ACCURACY') &&
        pbft.accusations.some(({ flaw }) => flaw === 'signer' || flaw === 'digest' || flaw === 'none in its fields'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'no signature is verified',
      find: (code) => (code.calls('verify').length > 0 ? undefined : code.in('observe')),
      examples: {
        wrong: [
          'export function observe(s, b, ctx) { const first = (s.evidence[b.signer] ??= b); return first.digest === b.digest ? null : { first, second: b }; }',
        ],
        right: [
          'export function observe(s, b, ctx) { if (!ctx.verify(b)) return null; const first = (s.evidence[b.signer] ??= b); return first.digest === b.digest ? null : { first, second: b }; }',
        ],
      },
    },
  ],
};
