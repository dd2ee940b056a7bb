import type { TaskResult } from './model.ts';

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
