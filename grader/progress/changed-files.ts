import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Progress, Task } from '../results/model.ts';
import type { ByTask } from './task-records.ts';

/** Hashes the learner's files. Call it before grading, so that a save during the run counts as a change. */
export async function hashSubmissions(tasks: readonly Task[]): Promise<ByTask<string>> {
  return Object.fromEntries(
    await Promise.all(tasks.map(async (task) => [task.id, await hashSubmission(task)] as const)),
  );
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

/** An unreadable file counts as empty. So does a pipe or device, since reading it might never end. */
export async function hashSubmission({ submission }: Task): Promise<string> {
  const contents = await stat(submission)
    .then(async (stats) => (stats.isFile() ? readFile(submission) : ''))
    .catch(() => '');
  return createHash('sha256').update(contents).digest('hex');
}
