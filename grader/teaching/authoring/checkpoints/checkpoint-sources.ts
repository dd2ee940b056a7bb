import type { Task } from '../../../grading/results/model.ts';
import { loadArchive } from '../../../grading/workbook/archive.ts';

/** Returns a task's file after each step, from only stubs at index 0. Empty if the task or the edition has none. */
export async function checkpointSources(root: string, task: Task): Promise<readonly string[]> {
  const archive = loadArchive(root);
  if (archive) return archive.checkpoints?.[task.id] ?? [];
  if (!task.manifest.checkpoints) return [];
  // Imported on demand, because it loads the compiler.
  const { loadCheckpoints } = await import('./load-checkpoints.ts');
  // A course may have rewritten the reference, so that the plan no longer fits. `grade dev check` reports that.
  return (await loadCheckpoints(root, task).catch(() => null))?.sources ?? [];
}
