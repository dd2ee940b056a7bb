import { stat } from 'node:fs/promises';
import type { LastRun } from '../../report/last-run.ts';
import type { Task } from '../../results/model.ts';

/** Whether the learner has saved their file after its last grading. */
export async function isSavedSince({ submission }: Task, { keptAtMs }: LastRun): Promise<boolean> {
  const found = await stat(submission).catch(() => null);
  return found !== null && found.mtimeMs > keptAtMs;
}
