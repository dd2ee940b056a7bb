import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { referenceIn } from '../workbook/reference-in.ts';
import { archiveKey, loadArchive } from '../workbook/archive.ts';

/**
 * Returns a task's starter, the stub file that learners fill in. It is read from the packed archive in the learners'
 * edition, or else generated. Returns null if the task has neither an archived starter nor a reference solution.
 */
export async function loadStarter(root: string, task: Task): Promise<string | null> {
  const archived = loadArchive(root)?.starters[archiveKey(root, task.submission)];
  if (archived !== undefined) return archived;
  const reference = await readReference(root, task);
  if (reference === null) return null;
  const contract = await readFile(join(task.folder, 'contract.ts'), 'utf8').catch(() => '');
  // Imported lazily because ts-morph takes half a second to load.
  const { makeStarter } = await import('./make-starter.ts');
  return makeStarter({ id: task.id, manifest: task.manifest, contract, reference });
}

/**
 * Whether the text is the task's starter in this workbook. Earlier versions generated every starter from the reference,
 * and a course's own task may still have that one.
 */
export async function isStarterOf(root: string, task: Task, text: string): Promise<boolean> {
  if (text === (await loadStarter(root, task))) return true;
  const reference = await readReference(root, task);
  if (reference === null) return false;
  const { makeStarter } = await import('./make-starter.ts');
  // Without a contract, the starter is cut from the reference.
  return text === makeStarter({ id: task.id, manifest: task.manifest, contract: '', reference });
}

async function readReference(root: string, task: Task): Promise<string | null> {
  const path = referenceIn(root, task.id);
  // An archive also has the references of tasks that it leaves out, but only minified.
  return path === null ? null : readFile(path, 'utf8').catch(() => null);
}
