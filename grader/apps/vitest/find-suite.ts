import { basename, dirname, resolve } from 'node:path';
import type { ManifestTest, Task } from '../../grading/results/model.ts';
import { pathIn } from '../../base/system/relative-paths.ts';
import { discover } from '../../grading/workbook/discover.ts';

/** Returns the task of a file in `hidden/`, and the tests that it lists for that suite. Throws if there are none. */
export async function findSuite(root: string, file: string): Promise<{ task: Task; tests: readonly ManifestTest[] }> {
  const { tasks, broken } = await discover(root);
  const folder = resolve(dirname(file), '..');
  const task = tasks.find((one) => resolve(one.folder) === folder);
  if (!task)
    throw new Error(
      broken.find(({ id }) => id === basename(folder))?.message ??
        `${pathIn(root, folder)} is not graded: it has no task.json, or is a copy of another task's folder.`,
    );
  const suite = basename(file, '.test.ts');
  const tests = task.manifest.tests.filter((test) => test.suite === suite);
  if (tests.length === 0)
    throw new Error(`${pathIn(root, file)} is never run: list its tests in ${suite}.json beside it.`);
  return { task, tests };
}
