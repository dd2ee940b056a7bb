import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import { archiveKey, loadArchive } from '../../grading/workbook/archive.ts';

/**
 * Returns a task's starter, the stub file that learners fill in. It is read from the packed archive in the learners'
 * edition, or else generated. Returns null if the task has neither an archived starter nor a reference solution.
 * Throws a `UsageError` if the contract gives no starter.
 */
export async function loadStarter(root: string, task: Task): Promise<string | null> {
  const archived = loadArchive(root)?.starters[archiveKey(root, task.submission)];
  if (archived !== undefined) return archived;
  const reference = referenceIn(root, task.id);
  // An archive also has the references of tasks that it leaves out, but not as files on disk.
  if (reference === null || !existsSync(reference)) return null;
  const contract = await readFile(join(task.folder, 'contract.ts'), 'utf8').catch(() => '');
  // Imported lazily because ts-morph takes half a second to load.
  const { makeStarter } = await import('./make-starter.ts');
  return makeStarter({ id: task.id, manifest: task.manifest, contract });
}
