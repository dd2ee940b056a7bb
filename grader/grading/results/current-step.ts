import { firstStepOf } from './lesson-steps.ts';
import type { TaskResult, TaskStep, TestResult } from './model.ts';

type SteppedResult = Pick<TaskResult, 'steps' | 'tests' | 'counterexample' | 'blamedStep'>;

export type EndedTest = Pick<TestResult, 'step' | 'added' | 'verdict' | 'failure'>;

interface EndedTests {
  readonly steps?: readonly TaskStep[] | undefined;
  readonly tests: readonly EndedTest[];
  readonly blamedStep?: number | undefined;
}

/** Whether each step's tests are proved to need no later step. */
export function hasCheckpoints(steps: readonly TaskStep[] = []): boolean {
  return steps.some(({ hasCheckpoint }) => hasCheckpoint);
}

/**
 * Returns the step that a test's result counts for, normally the test's own. A test that a course added, or one of a
 * task without checkpoints, may stop at any stub. It then counts for the step that introduces that function.
 */
export function stepOfTest({ step, added, failure }: EndedTest, steps: readonly TaskStep[] = []): number | undefined {
  if (hasCheckpoints(steps) && !added) return step;
  return firstStepOf(failure?.unwritten ?? '', steps) || step;
}

/** Returns the first step with a test that fails or stops at a stub, unless a later step is blamed for that. */
export function firstOpenStep(result: EndedTests): number | undefined {
  return result.blamedStep ?? firstFailedStep(result);
}

/** Like `firstOpenStep`, but goes by the tests alone. */
export function firstFailedStep({ steps, tests }: EndedTests): number | undefined {
  const open = tests.filter(isFailed).flatMap((test) => stepOfTest(test, steps) ?? []);
  return open.length > 0 ? Math.min(...open) : undefined;
}

/** Leaves out the tests that the learner isn't expected to pass yet. A test without a step follows the last step. */
export function testsSoFar(result: SteppedResult): readonly TestResult[] {
  const { steps, tests, counterexample } = result;
  const current = firstOpenStep(result) ?? Infinity;
  // The counterexample is always included, whichever step it is in.
  return tests.filter((test) => (stepOfTest(test, steps) ?? Infinity) <= current || test.name === counterexample);
}

/** Whether the submission made a test fail, also by reaching a stub. */
export function isFailed({ verdict }: EndedTest): boolean {
  return verdict !== 'pass' && verdict !== 'not-run' && verdict !== 'grader-error';
}
