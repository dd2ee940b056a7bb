import type { Failure, TestLine } from '../harness/suite/outcome.ts';
import { isNotWritten } from './is-not-written.ts';
import type { Task } from './model.ts';

/**
 * Returns the failure of the learner's code that a test event reports, if any. A capstone's provisional verdict
 * (`ended`) doesn't count, because the test may yet pass with references in place of earlier parts.
 */
export function knownFailure({ own }: Task, line: TestLine): Failure | undefined {
  if (line.kind !== 'end' && (line.kind !== 'ended' || own)) return undefined;
  return line.verdict === 'grader-error' || line.verdict === 'not-run' || isNotWritten(line) ? undefined : line.failure;
}
