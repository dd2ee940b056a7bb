import type { TestResult } from './model.ts';

/** Whether a test failed because it called one of the starter's stubs. */
export function isNotWritten({ failure }: Pick<TestResult, 'failure'>): boolean {
  return failure?.finding === 'NOT-WRITTEN';
}
