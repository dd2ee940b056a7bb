import { matchesScenario } from '../../../harness/suite/scenario-query.ts';
import type { TestResult } from '../../../grading/results/model.ts';
import { UsageError } from '../../../base/usage-error.ts';

/** Throws a UsageError if the tests passed because `--scenario` selected nothing. */
export function requireScenario(query: string | undefined, tests: readonly TestResult[]): void {
  if (query === undefined || tests.length === 0 || tests.some(({ verdict }) => verdict !== 'pass')) return;
  const names = tests.flatMap(({ cases = [] }) => cases.flatMap(({ name }) => name ?? []));
  if (!names.some((name) => matchesScenario(query, name)))
    throw new UsageError(
      `No scenario of the selected tests has “${query}” in its name. Copy the command from the report, or leave out --scenario.`,
    );
}
