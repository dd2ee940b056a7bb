import type { Evidence, Mistake } from '#mistake';

const executionOrderTest = 'executes requests in sequence number order';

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
  title: 'a committed request is not executed when its turn comes',
  symptom:
    'Sequence number 2 is committed first and waits. The replica then executes 1, but not 2. Request 2 waits until another message arrives, perhaps for ever.',
  why: 'The handler checks only the sequence number of the incoming commit, or executes at most one request. That works as long as requests commit in order.',
  fix: 'After every message, keep executing the next sequence number while it is committed.',
  hints: [
    'Sequence numbers 2 and 3 are committed, and now 1 commits too. How many requests can you execute?',
    'A replica executes a committed request once it has executed all lower sequence numbers (Castro & Liskov 1999, §4.2). Executing one request can unblock the next.',
    "Check lastExecuted + 1 in a loop, until you reach a sequence number that isn't committed. Don't leave the loop when you skip a duplicate request.",
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 4,
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the replica does not execute a committed request, although all lower sequence numbers are executed',
      seen: leavesRequestsWaiting,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the replica stops executing when it reaches a duplicate request',
      seen: stopsAtDuplicate,
    },
  ],
};
