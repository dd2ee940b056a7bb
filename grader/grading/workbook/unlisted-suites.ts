import { basename, join } from 'node:path';
import glob from 'fast-glob';
import type { Task } from '../results/model.ts';
import { taskFolder } from './task-folders.ts';

/** Reports the task's suite files that never run, because none of their tests is listed. */
export async function unlistedSuiteProblems({ id, folder, manifest }: Task): Promise<readonly string[]> {
  const files = await glob('*.test.ts', { cwd: join(folder, 'hidden'), suppressErrors: true });
  return files
    .map((file) => basename(file, '.test.ts'))
    .filter((suite) => !manifest.tests.some((test) => test.suite === suite))
    .map(
      (suite) => `${taskFolder(id)}/hidden/${suite}.test.ts is never run: list its tests in ${suite}.json beside it.`,
    );
}
