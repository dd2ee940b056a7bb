import type { Priority } from '../../explain/counterexamples.ts';
import type { TaskStep, TaskResult, TestResult } from './model.ts';

/** Returns the number of the step that introduces a function, or 0 if there is none. */
export function firstStepOf(name: string, steps: readonly TaskStep[]): number {
  return steps.findIndex(({ functions }) => functions.includes(name)) + 1;
}

/** Whether a step changes a function that an earlier step introduced. */
export function extendsFunction(step: number, steps: readonly TaskStep[]): boolean {
  return steps[step - 1]?.functions.some((name) => firstStepOf(name, steps) < step) ?? false;
}

/** Returns what decides whether a test's failure is reported before others. */
export function priorityOf(
  { name, step }: { readonly name: string; readonly step?: number | undefined },
  steps: readonly TaskStep[] = [],
): Priority {
  return { step, isExample: step !== undefined && steps[step - 1]?.example === name };
}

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
