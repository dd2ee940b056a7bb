import { basename, dirname, join } from 'node:path';
import { globWorkbook } from './archive.ts';
import { SOLUTION_FOLDERS, solutionFolder } from './task-folders.ts';

/** The path of a task's reference solution; null unless there is exactly one. */
export function referenceIn(root: string, task: string): string | null {
  return referencesIn(root, task).get(task) ?? null;
}

/** Whether a file under `solutions/` is a solution, and not a test, a list of mutants or a plan of checkpoints. */
export function isDesignFile(path: string): boolean {
  return (
    path.endsWith('.ts') &&
    !path.endsWith('/steps/checkpoints.ts') &&
    !/(\.test|^mutants|\.mutants)\.ts$/.test(basename(path))
  );
}

/** Returns the paths of reference solutions by task id. A reference is the only solution at the top of its folder. */
export function referencesIn(root: string, task?: string): ReadonlyMap<string, string> {
  const byTask = new Map<string, string[]>();
  for (const file of globWorkbook(root, `${task === undefined ? SOLUTION_FOLDERS : solutionFolder(task)}/*.ts`)) {
    const folder = basename(dirname(file));
    if (isDesignFile(file)) byTask.set(folder, [...(byTask.get(folder) ?? []), join(root, file)]);
  }
  return new Map(
    [...byTask].flatMap(([folder, [file, ...others]]) =>
      file !== undefined && others.length === 0 ? [[folder, file] as const] : [],
    ),
  );
}
