import type { TestResult } from '../results/model.ts';

/**
 * Whether a capstone's failure is known to come from the graded file, and not from the learner's earlier parts. Table
 * rows run without those parts, unless the test has simulated a cluster to get their inputs.
 */
export function isOwnFailure(task: string, { failure, reach }: Pick<TestResult, 'failure' | 'reach'>): boolean {
  if (failure?.culprits) return failure.culprits.every((culprit) => culprit === task);
  return failure?.kind === 'row' && reach !== undefined && Object.keys(reach).every((name) => name === 'rows');
}
