import { shortestQuery } from '../../base/text/shell-arguments.ts';
import type { FailureFacts } from './failure-facts.ts';
import type { TestRecord } from './suite-run/test-record.ts';

export function matchesScenario(query: string, name: string): boolean {
  return name.toLowerCase().includes(query.toLowerCase());
}

/**
 * Returns the value of `--scenario` that a replay of the failure needs, if any.
 *
 * A replay gives its seed to every scenario of the test. An earlier scenario that hasn't passed with that seed could
 * fail first, in a run that the report doesn't describe. Hidden state shows only in a run that is repeated, and a
 * replay is sure to repeat only the test's first run and a selected scenario.
 */
export function scenarioQueryFor(
  { kind, seed, during, runName = during }: FailureFacts,
  { scenarios, runs }: Pick<TestRecord, 'scenarios' | 'runs'>,
): string | undefined {
  if (seed === undefined || during === undefined) return undefined;
  const last = scenarios.at(-1);
  // A failure outside the last scenario is in a generated case, which every replay runs.
  const failed = last?.name === runName ? last : undefined;
  const needsRepetition = kind === 'divergence' && failed !== undefined && runs > 0;
  const excluded = scenarios.filter((one) => one !== failed && (needsRepetition || !one.passedSeeds.has(seed)));
  if (excluded.length === 0 && !needsRepetition) return undefined;
  return shortestQuery(failed?.name ?? during, (query) => !excluded.some(({ name }) => matchesScenario(query, name)));
}
