import { nearest } from '../../harness/kernel/nearest.ts';
import { FUZZ_TEST, hasFuzzTest } from '../../results/fuzz-test.ts';
import type { Task } from '../../results/model.ts';
import { UsageError } from '../../support/usage-error.ts';

/**
 * Resolves `--test`, an exact name or a unique substring, to one test name. Without it, returns all tests except the
 * unit tests. The fuzz test always runs alone.
 */
export function resolveTestNames({ manifest }: Task, query: string | undefined): readonly string[] {
  if (hasFuzzTest(manifest)) return [FUZZ_TEST.name];
  const names = manifest.tests.map(({ name }) => name);
  if (query === undefined) return manifest.tests.filter(({ suite }) => suite !== 'unit').map(({ name }) => name);
  if (names.includes(query)) return [query];
  const matching = names.filter((name) => name.toLowerCase().includes(query.toLowerCase()));
  if (matching.length === 1) return matching;
  if (matching.length > 1)
    throw new UsageError(
      `Several tests have “${query}” in their name:\n${matching.map((name) => `  ${name}`).join('\n')}`,
    );
  const suggestion = nearest(query, names);
  throw new UsageError(
    `No test of this task is named “${query}”.${suggestion === null ? '' : ` Did you mean “${suggestion}”?`}`,
  );
}
