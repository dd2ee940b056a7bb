import type { TestResult } from './model.ts';

/** Whether a test failed because it called a stub that the learner has not implemented yet. */
export function isNotWritten({ failure }: Pick<TestResult, 'failure'>): boolean {
  return failure?.finding === 'NOT-WRITTEN';
}
