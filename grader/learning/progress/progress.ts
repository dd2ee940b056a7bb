import { join } from 'node:path';
import { isConclusive } from '../../grading/results/verdicts.ts';
import { openTaskStore, toSaveFailure, type SaveFailure } from './task-store.ts';
import type { ByTask } from './task-records.ts';
import { isTaskProgress, progressAfterRun, withCurrentTask } from './scores.ts';
import type { Progress, RunResult, Task } from '../../grading/results/model.ts';
import { currentElective, taskStatuses } from './task-status.ts';
import { isElective } from '../../grading/workbook/task-names.ts';

export function readProgress(root: string): Promise<Progress> {
  return openTaskStore(progressFile(root), isTaskProgress).read();
}

/** Returns a warning if progress.json is damaged; otherwise null. */
export async function checkProgressFile(root: string): Promise<string | null> {
  const file = progressFile(root);
  if (!(await openTaskStore(file, isTaskProgress).isDamaged())) return null;
  return `${file} is damaged, so your earlier points are not shown. Your files are unchanged. Run \`npx grade all\` to recompute the points; the damaged file is kept as a backup.`;
}

/** Records the scores from a run of the learner's files. Returns null unless saving fails. */
export async function saveProgress(
  root: string,
  tasks: readonly Task[],
  result: RunResult,
  hashes: ByTask<string> = {},
): Promise<SaveFailure | null> {
  const graded = result.tasks.filter(isConclusive);
  if (graded.length === 0) return null;
  return updateProgress(root, (progress) => progressAfterRun(tasks, progress, graded, hashes));
}

/** Makes an unfinished task the current one, unless a task of its kind (numbered or elective) is partly solved. */
export async function selectTaskIfNoneInProgress(root: string, tasks: readonly Task[], task: Task): Promise<void> {
  const progress = await readProgress(root);
  const statuses = taskStatuses(tasks, progress);
  const unfinished = statuses.filter(({ isDone }) => !isDone);
  const current = currentElective(statuses) ?? unfinished.find(({ isCurrent }) => isCurrent);
  const peers = unfinished.filter((one) => isElective(one.task.id) === isElective(task.id));
  if (peers.some((one) => one.task.id === task.id && one !== current) && peers.every(({ started }) => !started))
    await setCurrentTask(root, task);
}

/** Saves a task as the learner's current one. Returns null unless saving fails. */
export function setCurrentTask(root: string, { id }: Task): Promise<SaveFailure | null> {
  return updateProgress(root, (progress) => withCurrentTask(progress, id));
}

async function updateProgress(root: string, transform: (progress: Progress) => Progress): Promise<SaveFailure | null> {
  const file = progressFile(root);
  try {
    await openTaskStore(file, isTaskProgress).update(transform);
    return null;
  } catch (error) {
    return toSaveFailure('Progress was not saved', file, error);
  }
}

function progressFile(root: string): string {
  return join(root, '.grade', 'progress.json');
}
