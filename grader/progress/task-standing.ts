import type { Progress, Task } from '../results/model.ts';

/** How far the learner is with one task. */
export interface TaskStanding {
  readonly task: Task;
  /** Most points ever reached, of `max`. */
  readonly best: number;
  readonly max: number;
  /** Whether it ever had a point: before that, there may be nothing written yet. */
  readonly started: boolean;
  readonly isDone: boolean;
  /** Whether the learner is at it, or was when it was done. */
  readonly isHere: boolean;
}

export function standingsOf(tasks: readonly Task[], progress: Progress): readonly TaskStanding[] {
  return tasks.map((task) => {
    const max = task.manifest.tests.reduce((sum, { points }) => sum + points, 0);
    const reached = progress[task.id];
    // A task may have had more points before the workbook was updated.
    const best = Math.min(reached?.best ?? 0, max);
    return { task, max, best, started: best > 0, isDone: best === max, isHere: reached?.here ?? false };
  });
}

/**
 * What to go on with, for everybody who asks; null when all is done. It is the task that the learner is at, and once that is done the path goes by
 * number, with what is begun before what isn't. Whoever has skipped tasks goes on from there, and comes back to them in the end.
 * `leaving` an open task, it is the one that follows.
 */
export function nextTask(standings: readonly TaskStanding[], leaving?: Task): TaskStanding | null {
  const left = standings.findIndex(({ task, isDone }) => task.id === leaving?.id && !isDone);
  if (left >= 0)
    return [...standings.slice(left + 1), ...standings.slice(0, left)].find(({ isDone }) => !isDone) ?? null;
  const here = standings.findIndex(({ isHere }) => isHere);
  const from = standings.findLastIndex(({ started }, i) => i < here && !started) + 1;
  const [ahead = [], skipped = []] = [standings.slice(from), standings.slice(0, from)].map((part) =>
    part.filter(({ isDone }) => !isDone),
  );
  return ahead.find(({ isHere }) => isHere) ?? firstAmong(ahead) ?? firstAmong(skipped);
}

function firstAmong(open: readonly TaskStanding[]): TaskStanding | null {
  return open.find(({ started }) => started) ?? open[0] ?? null;
}

/** Folder names of the tasks that a task builds on and that aren't done. */
export function missingFor({ task }: TaskStanding, standings: readonly TaskStanding[]): readonly string[] {
  const done = new Set(standings.filter(({ isDone }) => isDone).map((one) => one.task.id));
  return task.manifest.needs.filter((id) => !done.has(id));
}
