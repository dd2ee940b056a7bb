import { FUZZ_TEST } from '../results/fuzz-test.ts';
import type { Task } from '../results/model.ts';
import { globWorkbook } from './archive.ts';
import { taskFolder } from './task-folders.ts';

/** The file in a task's folder that exports its fuzz `targets`. */
export const FUZZ_FILE = 'hidden/fuzz.ts';

export function hasFuzzTargets(root: string, task: string): boolean {
  return globWorkbook(root, `${taskFolder(task)}/${FUZZ_FILE}`).length > 0;
}

/**
 * Adds the fuzz test to a task, and uses the references for earlier tasks. The other tests stay, because the search for
 * the faulty lines uses their rows.
 */
export function withFuzzTest({ own: _own, manifest, ...task }: Task): Task {
  return { ...task, manifest: { ...manifest, tests: [...manifest.tests, FUZZ_TEST] } };
}
