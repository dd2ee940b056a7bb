import type { TestResult } from '../../results/model.ts';
import type { KnownFault } from './known-faults.ts';

interface Grading {
  readonly problem?: { readonly message: string };
  readonly tests: readonly Pick<TestResult, 'name' | 'verdict'>[];
}

/** Describes each way in which a released design's result differs from what is expected of it. */
export function unexpectedResults({ problem, tests }: Grading, fault?: Pick<KnownFault, 'tests'>): readonly string[] {
  if (problem) return [`can't be graded: ${problem.message}`];
  const expected = fault?.tests ?? [];
  const failed = tests.filter(({ verdict }) => verdict !== 'pass').map(({ name }) => name);
  return [
    ...failed.filter((name) => !expected.includes(name)).map((name) => `fails “${name}”`),
    ...expected.filter((name) => !failed.includes(name)).map((name) => `no longer fails “${name}”`),
  ];
}
