import type { Evidence, Mistake } from '#mistake';

const skips = ({ rows }: Evidence): boolean =>
  rows({ test: 'executes in the order of the numbers', tag: 'gap-before-commit', kind: 'wrong-execution' }).length > 0;
const repeats = ({ rows }: Evidence): boolean =>
  rows({
    test: 'executes a request once, and replies to its client',
    tag: 'duplicate-request',
    kind: 'wrong-execution',
  }).some(({ details: { count } }) => Number(count) > 1);

export const mistake: Mistake = {
  id: 'L17-EXEC-ORDER',
  title: 'requests are executed out of order, or twice',
  symptom:
    'Replicas commit the same numbers and end in different states. One has executed 2 before 1, or has executed a request twice that got two numbers. Clients get different results.',
  why: 'The handler executes a request as soon as its last commit arrives. In a quiet network that happens in order. And a request normally has one number, so nobody thinks of one that has two.',
  fix: 'Execute number n once all lower numbers are executed. Remember each client’s last timestamp: a request that isn’t newer uses up its number, but is not executed.',
  hints: [
    'Number 2 is committed, and you have heard nothing of number 1 yet. What might request 1 do to the result of request 2?',
    'Each replica executes requests in the order of their sequence numbers, once all lower ones are executed. It discards a request whose timestamp is not above the one in its last reply to that client (Castro & Liskov 1999, §4.1, §4.2).',
    'After each message, look at lastExecuted + 1 in a loop. If it is committed, execute it, unless its timestamp is too old, and go on with the next.',
  ],
  source: 'Castro & Liskov 1999, §4.1, §4.2',
  signals: [
    { kind: 'test', weight: 4, says: 'it executes a number before a lower one', seen: skips },
    {
      kind: 'test',
      weight: 4,
      says: 'it executes a request again, or one that is older than the client’s last',
      seen: repeats,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a replica executed a client’s request a second time',
      seen: ({ pbft }) => pbft.executions.some(({ isRepeated }) => isRepeated),
    },
    {
      kind: 'rule',
      weight: 2,
      says: 'replicas executed in different orders, or twice',
      seen: ({ broke }) => broke('EXECUTION'),
    },
  ],
};
