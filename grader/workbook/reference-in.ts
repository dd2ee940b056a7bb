import { basename, dirname, join } from 'node:path';
import { globWorkbook } from './archive.ts';
import { SOLUTION_FOLDERS, solutionFolder } from './task-folders.ts';

/** The path of a task's reference solution; null unless there is exactly one. */
export function referenceIn(root: string, task: string): string | null {
  return referencesIn(root, task).get(task) ?? null;
}

/**
 * Returns the paths of reference solutions by task id. A reference is the only TypeScript file in its solution folder,
 * apart from tests and lists of injected bugs (mutants).
 */
export function referencesIn(root: string, task?: string): ReadonlyMap<string, string> {
  const byTask = new Map<string, string[]>();
  for (const file of globWorkbook(root, `${task === undefined ? SOLUTION_FOLDERS : solutionFolder(task)}/*.ts`)) {
    const [folder, name] = [basename(dirname(file)), basename(file)];
    if (!/(\.test|^mutants|\.mutants)\.ts$/.test(name))
      byTask.set(folder, [...(byTask.get(folder) ?? []), join(root, file)]);
  }
  return new Map(
    [...byTask].flatMap(([folder, [file, ...others]]) =>
      file !== undefined && others.length === 0 ? [[folder, file] as const] : [],
    ),
  );
}
