import type { Evidence, Mistake } from '#mistake';

const gossipTest = 'tells everybody what one replica has found out';

/**
 * Whether some replica never obtains the evidence, although a replica that receives both
 * conflicting votes does accuse their signer.
 */
const failsToSpreadEvidence = ({ broke, passed, pbft }: Evidence): boolean =>
  broke('DETECTION') && (passed(gossipTest) || pbft.accusations.some(({ test }) => test === gossipTest));

export const mistake: Mistake = {
  id: 'L18-NO-GOSSIP',
  title: 'a replica does not share, or does not read, the signed messages that prove a conflict',
  symptom:
    'The primary proposes one request to S2 and S3, and another to S4. No replica ever sees both pre-prepares. Or one replica finds the conflict and doesn’t tell the others.',
  why: 'Each replica checks only the messages that it received directly. A careful attacker never sends both conflicting messages to the same replica.',
  fix: 'Embed the accepted pre-prepare in each prepare, or gossip pre-prepares. Check the embedded and gossiped votes too. When you find evidence, send it to all peers.',
  hints: [
    'One replica holds a signed message that another has never received. Which of your messages carries it there? Is that message sent in this run?',
    'Equivocation is detected only when both conflicting messages reach one replica. So replicas must exchange the signed messages that they receive (Haeberlen, Kouznetsov & Druschel 2007).',
    'When you have evidence, found or adopted, send it to all peers, once. In onMessage, check everything in ballotsIn(message). If no replica ever holds both conflicting votes, one of them must travel in a message that is sent even when the votes are split.',
  ],
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  step: 2,
  affects: ['toEmbed', 'onMessage'],
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'correct replicas received both conflicting messages, but some of them never get evidence',
      seen: failsToSpreadEvidence,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'a replica has evidence, but does not send it to all peers',
      seen: ({ rows }) => rows({ kind: 'not-forwarded' }).length > 0,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'onMessage ignores the pre-prepare that a prepare embeds',
      seen: ({ rows }) =>
        rows({ tag: 'embedded-in-prepare' }).length > 0 && rows({ tag: 'direct-conflict' }).length === 0,
    },
  ],
};
