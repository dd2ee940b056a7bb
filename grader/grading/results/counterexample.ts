import { simplestFailure, isGeneratedRow, mayBeSimplest, type Candidate } from '../../explain/counterexamples.ts';
import type { Failure } from '../../explain/failure.ts';
import { priorityOf, testsSoFar } from './lesson-steps.ts';
import type { TaskResult, TestResult, Cause, TaskStep, ManifestTest } from './model.ts';
import { isNotWritten } from './verdicts.ts';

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

/** Tells one bug from the next. Lines, seeds and event numbers are left out, because an unrelated edit changes them. */
export function identifyFailure({ name, verdict, failure }: FailedTestResult, cause: Cause | undefined): string {
  const { rows, during, rule, finding, error } = failure;
  const { kind, field } = rows?.[0]?.mismatch ?? {};
  const symptom = rows ? [name, during, kind, field] : [rule?.id, cause ? undefined : name];
  return JSON.stringify([...symptom, verdict, finding, error?.name, cause?.function, cause?.missing]);
}

/**
 * Whether the counterexample among the `failed` tests can be shown, because the `pending` ones are not expected to
 * replace it. They still do if they find hidden state, or fail in an even shorter run.
 */
export function isSettled(
  task: string,
  steps: readonly TaskStep[] | undefined,
  failed: readonly Candidate[],
  pending: readonly ManifestTest[],
): boolean {
  const best = simplestFailure(task, failed);
  if (!best) return false;
  const simulated = failed.filter(({ failure }) => failure.states === undefined);
  const mustWaitFor = (test: ManifestTest): boolean => {
    const priority = priorityOf(test, steps);
    if (test.step !== best.step) return (test.step ?? Infinity) < (best.step ?? Infinity);
    // The search for the faulty lines needs all the step's rows.
    if (test.suite === 'unit' || priority.isExample) return true;
    if (best.isExample) return false;
    // Any suite may have written rows.
    if (best.failure.kind === 'row') return isGeneratedRow(best);
    if (test.suite === 'exhaustive') return !best.failure.cause || !simulated.includes(best);
    return mayBeSimplest(task, priority, simulated);
  };
  return !pending.some(mustWaitFor);
}
