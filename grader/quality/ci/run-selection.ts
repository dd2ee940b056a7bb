import { spawnSync } from 'node:child_process';
import type { TestSelection } from './select-tests.ts';
import type { TestInventory } from './test-inventory.ts';

/** Runs the selected files of the first tier and, if they pass, those of the second. Returns whether all passed. */
export function runSelection(
  { firstTier, secondTier }: TestInventory,
  { tasks, files, hasAllHostileCases }: TestSelection,
): boolean {
  const env = { ...process.env, TEST_TASKS: tasks.join(','), ...(hasAllHostileCases && { ALL_HOSTILE_CASES: '1' }) };
  const run = (tier: readonly string[], ...options: readonly string[]): boolean => {
    const selected = files.filter((file) => tier.includes(file));
    // A file has no test left if none of its tasks is selected.
    const args = ['node_modules/vitest/vitest.mjs', 'run', '--passWithNoTests', ...options, ...selected];
    return selected.length === 0 || spawnSync(process.execPath, args, { stdio: 'inherit', env }).status === 0;
  };
  return run(firstTier, '--project=unit', '--project=e2e') && run(secondTier, '--mode=suites');
}
