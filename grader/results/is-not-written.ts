import type { TestResult } from './model.ts';

/** Whether a test failed only because a function is still a starter's. */
export function isNotWritten({ failure }: Pick<TestResult, 'failure'>): boolean {
  return failure?.finding === 'NOT-WRITTEN';
}
