import type { Evidence, Mistake } from '#mistake';

const executionOrderTest = 'executes in the order of the numbers';

/**
 * Whether, in the test cases where requests commit out of order, the replica executes the first one but not all those
 * that waited for it.
 */
const leavesRequestsWaiting = ({ rows }: Evidence): boolean =>
  rows({
    test: executionOrderTest,
    tag: 'first-committed-last',
    kind: 'wrong-execution',
    details: { isFirstCorrect: true },
  }).length > 0 && rows({ test: executionOrderTest }).every(({ tags }) => tags.includes('committed-out-of-order'));

/** Whether the only failure is that execution stops at a sequence number whose request is a duplicate. */
const stopsAtDuplicate = ({ rows }: Evidence): boolean =>
  rows().length === 1 &&
  rows({ tag: 'behind-duplicate', kind: 'wrong-execution', details: { isFirstCorrect: true, count: 1 } }).length > 0;

export const mistake: Mistake = {
  id: 'L17-WAITING',
  title: 'a committed request still waits when all lower numbers are executed',
  symptom:
    'Number 2 is committed first and waits. Number 1 is executed, but number 2 goes on waiting, until some other message arrives or for good.',
  why: 'A commit arrives for one number, so the handler looks only at that number, or executes at most one request. In a quiet network no other request is ever due.',
  fix: 'After each message, execute the next number for as long as it is committed, whichever number the message was about.',
  hints: [
    'Numbers 2 and 3 are committed, and now number 1 is, too. How many requests can you execute?',
    'A replica executes a committed request once it has executed all lower numbers (Castro & Liskov 1999, §4.2). Executing one request can make the next one due.',
    'Look at lastExecuted + 1 in a loop, until you find one that isn’t committed. A request that was executed before doesn’t end the loop.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a committed request is not executed when all lower numbers are',
      seen: leavesRequestsWaiting,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'it stops executing at a request that was executed before',
      seen: stopsAtDuplicate,
    },
  ],
};
