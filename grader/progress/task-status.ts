import type { Progress, Task } from '../results/model.ts';

/** The learner's progress on one task. */
export interface TaskStatus {
  readonly task: Task;
  /** The best score so far, out of `max`. */
  readonly best: number;
  readonly max: number;
  /** Whether the task has ever earned a point. */
  readonly started: boolean;
  readonly isDone: boolean;
  /** Whether this is the learner's current task. It may already be done. */
  readonly isCurrent: boolean;
}

export function taskStatuses(tasks: readonly Task[], progress: Progress): readonly TaskStatus[] {
  return tasks.map((task) => {
    const max = task.manifest.tests.reduce((sum, { points }) => sum + points, 0);
    const stored = progress[task.id];
    // A task may have had more points before the workbook was updated.
    const best = Math.min(stored?.best ?? 0, max);
    return { task, max, best, started: best > 0, isDone: best === max, isCurrent: stored?.here ?? false };
  });
}

/**
 * Suggests the task to work on next, or null if none is left. The current task comes first, then started tasks, then
 * the others in numeric order. Tasks that the learner skipped come last. If `taskToSkip` is unfinished, returns the
 * next unfinished task after it.
 */
export function nextTask(statuses: readonly TaskStatus[], taskToSkip?: Task): TaskStatus | null {
  const skipIndex = statuses.findIndex(({ task, isDone }) => task.id === taskToSkip?.id && !isDone);
  if (skipIndex >= 0)
    return [...statuses.slice(skipIndex + 1), ...statuses.slice(0, skipIndex)].find(({ isDone }) => !isDone) ?? null;
  const currentIndex = statuses.findIndex(({ isCurrent }) => isCurrent);
  // The last unstarted task before the current one counts as skipped, as does everything before it.
  const from = statuses.findLastIndex(({ started }, i) => i < currentIndex && !started) + 1;
  const [ahead = [], skipped = []] = [statuses.slice(from), statuses.slice(0, from)].map((part) =>
    part.filter(({ isDone }) => !isDone),
  );
  return ahead.find(({ isCurrent }) => isCurrent) ?? preferStarted(ahead) ?? preferStarted(skipped);
}

function preferStarted(unfinished: readonly TaskStatus[]): TaskStatus | null {
  return unfinished.find(({ started }) => started) ?? unfinished[0] ?? null;
}

/** Ids of the task's prerequisites that are not done. */
export function unmetPrerequisites({ task }: TaskStatus, statuses: readonly TaskStatus[]): readonly string[] {
  const done = new Set(statuses.filter(({ isDone }) => isDone).map((one) => one.task.id));
  return task.manifest.needs.filter((id) => !done.has(id));
}
