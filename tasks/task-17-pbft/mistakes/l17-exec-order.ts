import type { Evidence, Mistake } from '#mistake';

const executesPastGap = ({ rows }: Evidence): boolean =>
  rows({ test: 'executes requests in sequence number order', tag: 'gap-before-commit', kind: 'wrong-execution' })
    .length > 0;
const executesDuplicate = ({ rows }: Evidence): boolean =>
  rows({
    test: 'executes each request once and replies to its client',
    tag: 'duplicate-request',
    kind: 'wrong-execution',
  }).some(({ details: { count } }) => Number(count) > 1);

export const mistake: Mistake = {
  id: 'L17-EXEC-ORDER',
  title: 'requests are executed out of order, or twice',
  symptom:
    'Replicas commit the same requests but end in different states, so clients get different results. A replica executed sequence number 2 before 1, or executed the same request at two sequence numbers.',
  why: 'The handler executes a request as soon as its last commit arrives. Without delays, that happens in order. It is also easy to forget that a retried request can get two sequence numbers.',
  hints: [
    'Before your replica executes a request, how does it know that all lower sequence numbers are done? How does it know that the request is not a retry or a stale one?',
    'Each replica executes requests in the order of their sequence numbers, once all lower ones are executed. It discards a request whose timestamp is not above the one in its last reply to that client (Castro & Liskov 1999, §4.1, §4.2).',
    "After each message, check lastExecuted + 1 in a loop, until that number isn't committed. Execute its request only if the timestamp is above the last one that you executed for that client. Advance lastExecuted even if you skip the request.",
  ],
  source: 'Castro & Liskov 1999, §4.1, §4.2',
  step: 4,
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the replica executes a request before one with a lower sequence number',
      seen: executesPastGap,
    },
    {
      kind: 'test',
      weight: 4,
      says: "the replica executes a duplicate request, or one older than the client's latest",
      seen: executesDuplicate,
    },
    {
      kind: 'trace',
      weight: 2,
      says: "a replica executed a client's request a second time",
      seen: ({ pbft }) => pbft.executions.some(({ isRepeated }) => isRepeated),
    },
    {
      kind: 'rule',
      weight: 2,
      says: 'replicas executed requests in different orders, or executed a request twice',
      seen: ({ broke }) => broke('EXECUTION'),
    },
  ],
};
