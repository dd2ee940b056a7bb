import type { Failure, TestLine } from '../harness/suite/outcome.ts';
import { isNotWritten } from './is-not-written.ts';
import type { Task, TaskManifest } from './model.ts';
import { isRevisionStep } from './lesson-steps.ts';

/**
 * Returns the failure of the learner's code that a test event reports, if any. A capstone's provisional verdict
 * (`ended`) doesn't count, because the test may yet pass with references in place of earlier parts. Nor does a
 * table's failure in a step that revises earlier code: the result may show an earlier step, or this step's example, instead.
 */
export function knownFailure({ own, manifest }: Task, line: TestLine): Failure | undefined {
  if (line.kind !== 'end' && (line.kind !== 'ended' || own)) return undefined;
  if (line.verdict === 'grader-error' || line.verdict === 'not-run' || isNotWritten(line)) return undefined;
  return line.failure?.rows && isInRevisionStep(line.test, manifest) ? undefined : line.failure;
}

function isInRevisionStep(test: string, { steps = [], tests }: TaskManifest): boolean {
  return isRevisionStep(tests.find(({ name }) => name === test)?.step ?? 0, steps);
}
