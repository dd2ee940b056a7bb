import { join } from 'node:path';
import { filesLike } from './sealed-files.ts';

/** The reference of a task; null where there isn't exactly one. */
export function referenceIn(root: string, task: string): string | null {
  return referencesIn(root, task).get(task) ?? null;
}

/** The references by task: of each solution folder the only TypeScript file but the mutants. */
export function referencesIn(root: string, task = '*'): ReadonlyMap<string, string> {
  const byTask = new Map<string, string[]>();
  for (const file of filesLike(root, `solutions/${task}/*.ts`)) {
    const [, folder = '', name = ''] = file.split('/');
    if (!/(\.test|^mutants|\.mutants)\.ts$/.test(name))
      byTask.set(folder, [...(byTask.get(folder) ?? []), join(root, file)]);
  }
  return new Map(
    [...byTask].flatMap(([folder, [file, ...others]]) =>
      file !== undefined && others.length === 0 ? [[folder, file] as const] : [],
    ),
  );
}
