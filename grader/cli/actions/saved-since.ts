import { stat } from 'node:fs/promises';
import type { LastRun } from '../../report/last-run.ts';
import type { Task } from '../../results/model.ts';

/** Whether the learner's file was modified after it was last graded. */
export async function isSavedSince({ submission }: Task, { savedAtMs }: LastRun): Promise<boolean> {
  const stats = await stat(submission).catch(() => null);
  return stats !== null && stats.mtimeMs > savedAtMs;
}
