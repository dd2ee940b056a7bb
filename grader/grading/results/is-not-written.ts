import type { TestResult } from './model.ts';

/** Whether a test failed because it called a stub that the learner has not implemented yet. */
export function isNotWritten({ failure }: Pick<TestResult, 'failure'>): boolean {
  return failure?.finding === 'NOT-WRITTEN';
}

/** Whether a test passed, or some of its rows did while others reached a stub. */
export function hasPassingCode({ verdict, failure }: Partial<Pick<TestResult, 'verdict' | 'failure'>>): boolean {
  return verdict === 'pass' || failure?.passedCalls !== undefined;
}
