import type { Evidence, Mistake } from '#mistake';

const replyQuorumTest = 'makes the client wait for f + 1 matching replies';

/**
 * Whether a test case failed because the client accepted a result with fewer than f + 1 matching replies, none of them
 * forged.
 */
const acceptsTooFewReplies = ({ rows }: Evidence): boolean =>
  rows({ test: replyQuorumTest, tag: 'too-few-replies', kind: 'wrong-result' }).length > 0;

export const mistake: Mistake = {
  id: 'L17-ONE-REPLY',
  title: 'a client accepts a result with fewer than f + 1 matching replies',
  symptom:
    'A Byzantine replica replies first, and the client accepts its false result. Or the client counts duplicate replies, replies with different results, or replies to an older request.',
  why: 'In Raft and Paxos, one reply is enough. Here a single reply may be false, so the client needs matching replies from different replicas.',
  hints: [
    "Which replies has your client counted when it accepts a result? Must one of them be a correct replica's reply to this request, with this result?",
    'The client accepts a result after f + 1 validly signed replies from different replicas, all with the same timestamp and result (Castro & Liskov 1999, §4.1).',
    'For the request in flight, keep a set of signers for each result. Ignore replies with another timestamp or for another client. When one result has f + 1 signers, accept it.',
  ],
  source: 'Castro & Liskov 1999, §4.1',
  step: 5,
  affects: ['onReply'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the client accepts a result that a single Byzantine replica could have invented',
      seen: acceptsTooFewReplies,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a client accepted a result that fewer than f + 1 replicas had sent for this request',
      seen: ({ pbft }) => pbft.results.some(({ needed, equal, byName }) => Math.max(equal, byName) < needed),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a client accepted a false result',
      seen: ({ broke }) => broke('BFT-RESULT'),
    },
  ],
};
