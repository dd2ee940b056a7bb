import { join } from 'node:path';
import { isJudged } from '../results/is-judged.ts';
import { keptByTask, notKept, type NotKept } from './kept-by-task.ts';
import type { Progress, RunResult, Task, TaskProgress, TaskResult } from '../results/model.ts';
import { standingsOf } from './task-standing.ts';

export function readProgress(root: string): Promise<Progress> {
  return keptByTask(progressFile(root), isTaskProgress).read();
}

/** Null unless there is a record of progress that can't be read; else a sentence about it. */
export async function damagedProgress(root: string): Promise<string | null> {
  const file = progressFile(root);
  if (!(await keptByTask(file, isTaskProgress).isBroken())) return null;
  return `${file} is damaged, so your earlier points are not shown. Your files are unchanged. Run \`npx grade all\` to recompute the points; the damaged file is kept as a backup.`;
}

/** Adds a run of the learner's own files. Answers with what kept it from being saved. */
export async function saveProgress(root: string, tasks: readonly Task[], result: RunResult): Promise<NotKept | null> {
  const graded = result.tasks.filter(isJudged);
  if (graded.length === 0) return null;
  return change(root, (progress) => afterRun(tasks, progress, graded));
}

/** Whoever names an open task while nothing is begun starts there. A look at another leads nobody away from what is begun. */
export async function startOn(root: string, tasks: readonly Task[], task: Task): Promise<void> {
  const progress = await readProgress(root);
  const open = standingsOf(tasks, progress).filter(({ isDone }) => !isDone);
  if (open.some((one) => one.task.id === task.id && !one.isHere) && open.every(({ started }) => !started))
    await goTo(root, task);
}

/** Says where the learner goes on. Answers with what kept that from being saved. */
export function goTo(root: string, { id }: Task): Promise<NotKept | null> {
  return change(root, (progress) => withPlace(progress, id));
}

async function change(root: string, to: (progress: Progress) => Progress): Promise<NotKept | null> {
  const file = progressFile(root);
  try {
    await keptByTask(file, isTaskProgress).update(to);
    return null;
  } catch (error) {
    return notKept('Progress was not saved', file, error);
  }
}

/** Adds what was reached elsewhere: the best counts, and what was last here stays so. Throws where it can't be written. */
export async function mergeProgress(root: string, other: Progress): Promise<void> {
  if (Object.keys(other).length === 0) return;
  await keptByTask(progressFile(root), isTaskProgress).update((progress) => {
    const merged = { ...other, ...progress };
    for (const [task, entry] of Object.entries(merged))
      merged[task] = { ...entry, best: Math.max(progress[task]?.best ?? 0, other[task]?.best ?? 0) };
    return merged;
  });
}

/** Where the learner stands once these results count too. */
export function withGraded(progress: Progress, graded: readonly TaskResult[]): Progress {
  const merged = { ...progress };
  for (const { task, points } of graded) {
    merged[task] = { ...merged[task], best: Math.max(points, merged[task]?.best ?? 0), last: points };
  }
  return merged;
}

/** The same, and where the learner is at work by now: at an open task that was graded by itself and has points. */
export function afterRun(tasks: readonly Task[], progress: Progress, graded: readonly TaskResult[]): Progress {
  const merged = withGraded(progress, graded);
  const [one, ...more] = graded;
  if (!one || one.points === 0 || more.length > 0) return merged;
  const wasOpen = standingsOf(tasks, progress).some(({ task, isDone }) => task.id === one.task && !isDone);
  return wasOpen ? withPlace(merged, one.task) : merged;
}

function withPlace(progress: Progress, place: string): Progress {
  const others = Object.entries(progress).map(([task, { best, last }]) => [task, { best, last }] as const);
  return { ...Object.fromEntries(others), [place]: { best: 0, last: 0, ...progress[place], here: true } };
}

function isTaskProgress(value: unknown): value is TaskProgress {
  const { best, last } = (value ?? {}) as { best?: unknown; last?: unknown };
  return typeof best === 'number' && typeof last === 'number';
}

function progressFile(root: string): string {
  return join(root, '.grade', 'progress.json');
}
