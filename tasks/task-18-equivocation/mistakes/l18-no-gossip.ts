import type { Evidence, Mistake } from '#mistake';

const unitTests = [
  'takes two digests for one place as evidence',
  'keeps the first ballot, whatever comes after it',
  'believes signatures, and nothing else',
  'judges evidence by itself',
] as const;

const gossipTest = 'tells everybody what one replica has found out';

/**
 * Whether some replica never obtains the evidence, although the unit tests pass and a replica that receives both
 * conflicting votes does accuse their signer.
 */
const failsToSpreadEvidence = ({ broke, passed, pbft, rows }: Evidence): boolean =>
  broke('DETECTION') &&
  unitTests.every((test) => rows({ test }).length === 0) &&
  (passed(gossipTest) || pbft.accusations.some(({ test }) => test === gossipTest));

export const mistake: Mistake = {
  id: 'L18-NO-GOSSIP',
  title: 'the two halves of the evidence never meet, or a replica keeps the evidence to itself',
  symptom:
    'The primary tells S2 and S3 one thing and S4 another. Each replica has its half, but never compares it with the others’. Or one replica finds the contradiction and tells nobody.',
  why: 'Each replica looks only at its own inbox, where everything fits together. No clever liar tells the same replica two different things.',
  fix: 'Let each prepare carry the pre-prepare that it answers, or forward pre-prepares. Check the embedded and forwarded ones, too. When you find evidence, send it to everybody.',
  hints: [
    'S2 has the primary’s pre-prepare for A, S4 has the one for B. Which message shows S4 what S2 received?',
    'Two different stories show only where both arrive at one replica. So witnesses exchange the signed messages that they have received (Haeberlen, Kouznetsov & Druschel 2007).',
    "In toEmbed, return [accepted] for a prepare; or send a gossip message in onMessage. In onMessage, check everything in ballotsIn(message). When you have evidence, send {type: 'evidence', evidence} to all peers, once.",
  ],
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  affects: ['toEmbed', 'onMessage'],
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'correct replicas hold both halves, but not all of them get evidence',
      seen: failsToSpreadEvidence,
    },
  ],
};
