import { simplestFailure } from '../../explain/counterexamples.ts';
import type { Failure } from '../../explain/failure.ts';
import { isNotWritten } from './is-not-written.ts';
import type { TaskResult, TestResult } from './model.ts';
import { priorityOf } from './lesson-steps.ts';
import { testsSoFar } from './current-step.ts';

export type FailedTestResult = TestResult & { readonly failure: Failure };

/** Returns the tests that the submission got wrong, as opposed to those that reached a stub or were not judged. */
export function failedTestsOf({ tests }: Pick<TaskResult, 'tests'>): readonly FailedTestResult[] {
  return tests.filter(
    (test): test is FailedTestResult =>
      test.failure !== undefined &&
      test.verdict !== 'not-run' &&
      test.verdict !== 'grader-error' &&
      !isNotWritten(test),
  );
}

/**
 * Returns the one failed test that the report, hints, replay and debugger are about: the one that the result names, or
 * else the simplest.
 */
export function counterexampleOf(
  result: Pick<TaskResult, 'task' | 'steps' | 'tests' | 'counterexample'>,
): FailedTestResult | undefined {
  const failed = failedTestsOf({ tests: testsSoFar(result) });
  const candidates = failed.map((test) => ({ test, failure: test.failure, ...priorityOf(test, result.steps) }));
  return failed.find(({ name }) => name === result.counterexample) ?? simplestFailure(result.task, candidates)?.test;
}

/** Returns the step in whose code the counterexample fails, if that follows its test's step. */
export function suspectedStep(result: TaskResult): number | undefined {
  const shown = counterexampleOf(result);
  const { step = 0, symptom } = shown?.failure.laterCode ?? {};
  return symptom && step > (shown?.step ?? Infinity) ? step : undefined;
}
