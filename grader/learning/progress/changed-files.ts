import { hash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Progress, Task } from '../../grading/results/model.ts';
import { readContents } from './file-contents.ts';
import type { ByTask } from './task-records.ts';

/** The learner's files at one moment. */
export interface Submissions {
  readonly contents: ByTask<Buffer>;
  readonly hashes: ByTask<string>;
}

/** Call it before grading, so that a save during the run counts as a change. */
export async function readSubmissions(tasks: readonly Task[]): Promise<Submissions> {
  const files = await Promise.all(
    tasks.map(async ({ id, submission }) => [id, await readContents(submission)] as const),
  );
  return {
    contents: Object.fromEntries(files),
    hashes: Object.fromEntries(files.map(([id, bytes]) => [id, hash('sha256', bytes)])),
  };
}

/** Returns the ids of the tasks whose file has changed since it was last graded. */
export async function findChangedTasks(
  root: string,
  tasks: readonly Task[],
  progress: Progress,
): Promise<readonly string[]> {
  const changed = await Promise.all(tasks.map((task) => hasChanged(root, task, progress)));
  return tasks.filter((_, i) => changed[i]).map(({ id }) => id);
}

/** Compares hashes, or modification times if no hash is recorded. False for a task that was never graded. */
export async function hasChanged(root: string, task: Task, progress: Progress): Promise<boolean> {
  const gradedHash = progress[task.id]?.sourceHash;
  if (gradedHash !== undefined) return gradedHash !== (await hashSubmission(task));
  const graded = await stat(lastRunFile(root, task.id)).catch(() => null);
  return graded !== null && wasSavedAfter(task, graded.mtimeMs);
}

/** Whether the learner's file was modified after this time, or is missing. */
export async function wasSavedAfter({ submission }: Task, timeMs: number): Promise<boolean> {
  const saved = await stat(submission).catch(() => null);
  return saved === null || saved.mtimeMs > timeMs;
}

export function lastRunFile(root: string, task: string): string {
  return join(root, '.grade', 'last', `${task}.json`);
}

export async function hashSubmission({ submission }: Task): Promise<string> {
  return hash('sha256', await readContents(submission));
}
