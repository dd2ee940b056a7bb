import type { TaskResult, TestResult, Verdict } from './model.ts';

/**
 * Whether a result reflects the submission: it has a load problem, or at least one test ran and none had a grader
 * error.
 */
export function isConclusive({ tests, problem }: TaskResult): boolean {
  if (problem) return true;
  return tests.every(({ verdict }) => verdict !== 'grader-error') && tests.some(({ verdict }) => verdict !== 'not-run');
}

/** Whether no test has judged the submission, for example because the grader could not start. */
export function isUngraded({ tests, problem }: TaskResult): boolean {
  return (
    !problem && tests.length > 0 && tests.every(({ verdict }) => verdict === 'not-run' || verdict === 'grader-error')
  );
}

/** Whether every test ran and passed. */
export function isSolved({ tests, problem }: TaskResult): boolean {
  return !problem && tests.length > 0 && tests.every(({ verdict }) => verdict === 'pass');
}

/** Whether grading was interrupted before any test failed, so that the points understate the submission. */
export function isInterruptedPass({ tests, problem }: TaskResult): boolean {
  const others = tests.filter(({ verdict }) => verdict !== 'pass');
  return !problem && others.length > 0 && others.every(({ verdict }) => verdict === 'not-run');
}

/** Whether a test failed because it called a stub that the learner has not implemented yet. */
export function isNotWritten({ failure }: Pick<TestResult, 'failure'>): boolean {
  return failure?.finding === 'NOT-WRITTEN';
}

/** Whether a test passed, or some of its rows did while others reached a stub. */
export function hasPassingCode({ verdict, failure }: Partial<Pick<TestResult, 'verdict' | 'failure'>>): boolean {
  return verdict === 'pass' || failure?.passedCalls !== undefined;
}

/** The limits that are reached by counting, and so in the same way on every machine. */
type CountedLimit = 'endless loop' | 'message storm' | 'livelock';

export type StopReason = CountedLimit | Verdict;

const LIMITS_BY_FINDING: ReadonlyMap<string | undefined, CountedLimit> = new Map([
  ['ENDLESS-LOOP', 'endless loop'],
  ['MESSAGE-STORM', 'message storm'],
  ['LIVELOCK', 'livelock'],
]);

export const CRASH_OR_LIMIT_VERDICTS: ReadonlySet<Verdict> = new Set(['timeout', 'memory', 'output-limit', 'crashed']);

/** The verdict doesn't tell: that of an endless loop is `timeout`, and that of the other two is `learner-error`. */
export function countedLimitOf({ failure }: TestResult): CountedLimit | undefined {
  return LIMITS_BY_FINDING.get(failure?.finding);
}

/** Returns undefined unless the test crashed or exceeded a limit. */
export function stopReasonOf(test: TestResult): StopReason | undefined {
  return countedLimitOf(test) ?? (CRASH_OR_LIMIT_VERDICTS.has(test.verdict) ? test.verdict : undefined);
}
