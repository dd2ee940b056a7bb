import { readFile } from 'node:fs/promises';
import type { Task } from '../results/model.ts';
import { referenceIn } from '../workbook/reference-in.ts';
import { nameIn, sealOf } from '../workbook/sealed-files.ts';

/** The starter of a task: sealed, or made from its reference. Null where there is neither. */
export async function starterOf(root: string, task: Task): Promise<string | null> {
  const sealed = sealOf(root)?.starters[nameIn(root, task.submission)];
  if (sealed !== undefined) return sealed;
  const reference = referenceIn(root, task.id);
  if (reference === null) return null;
  // ts-morph takes half a second to load; only who makes a starter needs it.
  const { makeStarter } = await import('./make-starter.ts');
  return makeStarter(await readFile(reference, 'utf8'), { id: task.id, title: task.manifest.title });
}
