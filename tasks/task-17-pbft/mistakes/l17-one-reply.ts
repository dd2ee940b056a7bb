import type { Evidence, Mistake } from '#mistake';

const replyQuorumTest = 'waits for f + 1 equal replies';

/**
 * Whether a test case failed because the client accepted a result with fewer than f + 1 matching replies, none of them
 * forged.
 */
const acceptsTooFewReplies = ({ rows }: Evidence): boolean =>
  rows({ test: replyQuorumTest, tag: 'too-few-replies', kind: 'wrong-result' }).length > 0;

export const mistake: Mistake = {
  id: 'L17-ONE-REPLY',
  title: 'a client accepts a result that too few replicas have sent for its request',
  symptom:
    'A lying replica answers first, and the client takes its lie for the result. Or one replica’s reply counts twice, replies with different results are added up, or an old reply counts for a new request.',
  why: 'In Raft and Paxos, any one answer is good enough. Here a single answer may be a lie; only equal answers from different replicas prove something.',
  fix: 'Accept a result when f + 1 different replicas have signed it for this very request: at least one of them is correct.',
  hints: [
    'The first reply says 7, the second 8. Which one is true, and how many more replies do you need to know?',
    'A client waits for f + 1 replies with valid signatures from different replicas, and with the same t and r, before it accepts the result r (Castro & Liskov 1999, §4.1).',
    'For the request under way, keep for each result the set of replicas that signed it. Ignore replies with another timestamp or for another client. When one result has f + 1 signers, accept it.',
  ],
  source: 'Castro & Liskov 1999, §4.1',
  affects: ['onReply'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a client accepts a result that one liar may have made up',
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
      says: 'a client accepted a lie as the result',
      seen: ({ broke }) => broke('BFT-RESULT'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code never looks at how many replicas may be faulty',
      find: (code) => {
        const handler = code.in('onReply');
        return handler.reads('config.f') || handler.reads('config') ? undefined : handler;
      },
      examples: {
        wrong: ['export function onReply(s, m, ctx) { return ctx.verify(m) ? { result: m.result } : undefined; }'],
        right: [
          'export function onReply(s, m, ctx) { s.replies[m.signer] = ctx.digest(m.result); return Object.keys(s.replies).length > s.config.f ? { result: m.result } : undefined; }',
        ],
      },
    },
  ],
};
