import { counterexampleOf, type FailedTestResult } from '../results/counterexample.ts';
import { hasPassingCode, isNotWritten } from '../results/verdicts.ts';
import type { TaskResult, TestResult } from '../results/model.ts';

/** What is known about a test, which may still be running. */
export type TestOutcome = Partial<Pick<TestResult, 'verdict' | 'failure'>>;

/** Returns the counterexample, unless the file didn't even load. */
export function failureToDiagnose(result: TaskResult): FailedTestResult | undefined {
  const counterexample = counterexampleOf(result);
  return result.problem || counterexample?.failure.kind === 'load' ? undefined : counterexample;
}

/** Whether a file with these outcomes is type-checked. A stub counts as a failure only if other code in the file has run. */
export function needsTypeCheck(outcomes: readonly TestOutcome[]): boolean {
  const failed = outcomes.filter(({ verdict, failure }) => failure && verdict !== 'not-run');
  const hasRunCode = outcomes.some(hasPassingCode);
  return failed.some((outcome) => hasRunCode || !isNotWritten(outcome));
}
