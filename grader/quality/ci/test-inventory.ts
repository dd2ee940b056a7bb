import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { GUARD_TESTS, MAIN_PATH_TESTS, SLOW_TESTS } from '../../testing/tiers.ts';
import { discover } from '../../workbook/discover.ts';

/** The tasks' ids and the paths of the grader's own tests, each in alphabetical order. */
export interface TestInventory {
  readonly tasks: readonly string[];
  readonly firstTier: readonly string[];
  readonly secondTier: readonly string[];
  /** The files of the second tier that never rotate. */
  readonly guards: readonly string[];
  /** The files that test each task of `TEST_TASKS`. */
  readonly perTask: readonly string[];
}

export async function readTestInventory(root: string): Promise<TestInventory> {
  const find = (patterns: readonly string[]): readonly string[] =>
    glob.sync([...patterns], { cwd: root, ignore: ['**/node_modules'] }).sort();
  const { tasks, broken } = await discover(root);
  const all = find(['grader/**/*.test.ts']);
  const secondTier = find(SLOW_TESTS).filter((file) => !MAIN_PATH_TESTS.includes(file));
  return {
    tasks: [...tasks, ...broken].map(({ id }) => id).sort(),
    firstTier: all.filter((file) => !secondTier.includes(file)),
    secondTier,
    guards: find(GUARD_TESTS).filter((file) => secondTier.includes(file)),
    perTask: all.filter((file) => readFileSync(join(root, file), 'utf8').includes('/testing/task-selection.ts')),
  };
}
