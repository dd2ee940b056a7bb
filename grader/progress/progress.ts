import { join } from 'node:path';
import { isConclusive, isInterruptedPass } from '../results/is-conclusive.ts';
import { openTaskStore, toSaveFailure, type ByTask, type SaveFailure } from './task-store.ts';
import type { Progress, RunResult, Task, TaskProgress, TaskResult } from '../results/model.ts';
import { currentElective, electiveStatuses, numberedStatuses, taskStatuses } from './task-status.ts';
import { isElective } from '../workbook/task-id.ts';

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
  const unfinished = taskStatuses(tasks, progress).filter(({ isDone }) => !isDone);
  const current = currentElective(unfinished) ?? unfinished.find(({ isCurrent }) => isCurrent);
  const peers = isElective(task.id) ? electiveStatuses(unfinished) : numberedStatuses(unfinished);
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

/**
 * Merges another workbook's progress, keeping the higher best score and the local latest score. Throws if saving fails.
 */
export async function mergeProgress(root: string, other: Progress): Promise<void> {
  if (Object.keys(other).length === 0) return;
  await openTaskStore(progressFile(root), isTaskProgress).update((progress) => {
    const merged = { ...other, ...progress };
    for (const [task, entry] of Object.entries(merged))
      merged[task] = { ...entry, best: Math.max(progress[task]?.best ?? 0, other[task]?.best ?? 0) };
    return merged;
  });
}

/** Returns `progress` with the scores of these results and the hashes of the graded files. */
export function withGraded(progress: Progress, graded: readonly TaskResult[], hashes: ByTask<string> = {}): Progress {
  const merged = { ...progress };
  for (const result of graded) {
    const { task, points } = result;
    const [stored, sourceHash] = [merged[task], hashes[task]];
    if (stored && points < stored.last && isInterruptedPass(result)) continue;
    merged[task] = {
      ...stored,
      best: Math.max(points, stored?.best ?? 0),
      last: points,
      ...(sourceHash !== undefined && { sourceHash }),
    };
  }
  return merged;
}

/** Like `withGraded`, but an unfinished task also becomes current if it was graded alone and earned points. */
export function progressAfterRun(
  tasks: readonly Task[],
  progress: Progress,
  graded: readonly TaskResult[],
  hashes: ByTask<string> = {},
): Progress {
  const merged = withGraded(progress, graded, hashes);
  const [one, ...more] = graded;
  if (!one || one.points === 0 || more.length > 0) return merged;
  const wasUnfinished = taskStatuses(tasks, progress).some(({ task, isDone }) => task.id === one.task && !isDone);
  return wasUnfinished ? withCurrentTask(merged, one.task) : merged;
}

/**
 * Moves the `here` flag, which marks the learner's current task, to `taskId`. During an elective, the numbered task keeps
 * its flag too, so that the learner continues there afterwards.
 */
function withCurrentTask(progress: Progress, taskId: string): Progress {
  const others = Object.entries(progress)
    .filter(([task]) => isElective(task) || !isElective(taskId))
    .map(([task, { here: _, ...entry }]) => [task, entry] as const);
  return {
    ...progress,
    ...Object.fromEntries(others),
    [taskId]: { best: 0, last: 0, ...progress[taskId], here: true },
  };
}

function isTaskProgress(value: unknown): value is TaskProgress {
  const { best, last } = (value ?? {}) as { best?: unknown; last?: unknown };
  return typeof best === 'number' && typeof last === 'number';
}

function progressFile(root: string): string {
  return join(root, '.grade', 'progress.json');
}
