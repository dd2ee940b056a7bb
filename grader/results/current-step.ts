import { isNotWritten } from './is-not-written.ts';
import type { TaskResult, TaskStep, TestResult } from './model.ts';

type SteppedResult = Pick<TaskResult, 'steps' | 'tests'>;

/** Whether each step's tests are proved to need no later step. */
export function hasCheckpoints(steps: readonly TaskStep[] = []): boolean {
  return steps.some(({ hasCheckpoint }) => hasCheckpoint);
}

/** In a task with checkpoints, returns the first step with a test that fails or stops at a stub. */
export function firstOpenStep({ steps, tests }: SteppedResult): number | undefined {
  const open = tests.flatMap((test) => (isOpen(test) ? (test.step ?? []) : []));
  return hasCheckpoints(steps) && open.length > 0 ? Math.min(...open) : undefined;
}

/** Leaves out the tests that the learner isn't expected to pass yet. A test without a step follows the last step. */
export function testsSoFar(result: SteppedResult): readonly TestResult[] {
  const current = firstOpenStep(result) ?? Infinity;
  return result.tests.filter(({ step = Infinity }) => step <= current);
}

/** Whether a test comes after the step that the previous grading reached, so that its failure may be expected. */
export function isAfterCurrentStep(test: string, previous: SteppedResult | undefined): boolean {
  return (
    previous !== undefined &&
    firstOpenStep(previous) !== undefined &&
    !testsSoFar(previous).some(({ name }) => name === test)
  );
}

/** Whether the submission made a test fail, also by reaching a stub. */
export function isFailed({ verdict }: TestResult): boolean {
  return verdict !== 'pass' && verdict !== 'not-run' && verdict !== 'grader-error';
}

function isOpen(test: TestResult): boolean {
  // A course's own test may need a later step's function.
  return isFailed(test) && !(test.added && isNotWritten(test));
}
