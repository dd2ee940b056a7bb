import type { TaskResult } from './model.ts';

/** A run without any verdict, or one that the grader spoilt, says nothing about the learner. */
export function isJudged({ tests, problem }: TaskResult): boolean {
  if (problem) return true;
  return tests.every(({ verdict }) => verdict !== 'grader-error') && tests.some(({ verdict }) => verdict !== 'not-run');
}

/** Whether every test was run and has passed. */
export function isSolved({ tests, problem }: TaskResult): boolean {
  return !problem && tests.length > 0 && tests.every(({ verdict }) => verdict === 'pass');
}
