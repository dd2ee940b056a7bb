import { nearest } from '../../../base/text/typos.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { FUZZ_TEST, hasFuzzTest } from '../../../grading/results/fuzz-test.ts';
import type { Task, TestResult } from '../../../grading/results/model.ts';
import { findTests, titleNamed, titleOf } from '../../../grading/results/test-title.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { matchesScenario } from '../../../harness/suite/scenario-query.ts';

/**
 * Resolves `--test`, a title, a name or a unique part of either, to one test name. Without it, returns all tests
 * except the unit tests. The fuzz test always runs alone.
 */
export function resolveTestNames(task: Task, query: string | undefined): readonly string[] {
  const { manifest } = task;
  if (hasFuzzTest(manifest)) return [FUZZ_TEST.name];
  const { tests } = manifest;
  if (query === undefined) return tests.filter(({ suite }) => suite !== 'unit').map(({ name }) => name);
  const matching = findTests(query, tests);
  const names = [...new Set(matching.map(({ name }) => name))];
  if (names.length === 1) return names;
  if (names.length > 1)
    throw new UsageError(`Several tests match “${query}”:\n${matching.map((test) => `  ${titleOf(test)}`).join('\n')}`);
  const suggestion = nearest(
    query,
    tests.flatMap((test) => [titleOf(test), test.name]),
  );
  const advice =
    suggestion === null
      ? `Use a part of one of these names:\n${tests.map((test) => `  ${titleOf(test)}`).join('\n')}`
      : `Did you mean “${titleNamed(suggestion, tests)}”?`;
  const withheld = describeWithheldTests(task);
  throw new UsageError(
    withheld === null
      ? `No test of this task is named “${query}”. ${advice}`
      : `No public test is named “${query}”. ${withheld} ${advice}`,
  );
}

/** Explains why a failure from the course's feedback may not recur. Returns null if the edition has all tests. */
export function describeWithheldTests({ id, manifest }: Task): string | null {
  if (manifest.withheldPoints === undefined) return null;
  return `Your course withholds some tests of ${shortId(id)}, so this edition can't repeat their runs. To run the public tests: npx grade ${shortId(id)}`;
}

/** Throws a UsageError if the tests passed because `--scenario` selected nothing. */
export function requireScenario(query: string | undefined, tests: readonly TestResult[]): void {
  if (query === undefined || tests.length === 0 || tests.some(({ verdict }) => verdict !== 'pass')) return;
  const names = tests.flatMap(({ cases = [] }) => cases.flatMap(({ name }) => name ?? []));
  if (!names.some((name) => matchesScenario(query, name)))
    throw new UsageError(
      `No scenario of the selected tests has “${query}” in its name. Copy the command from the report, or leave out --scenario.`,
    );
}
