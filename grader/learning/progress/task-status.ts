import type { Progress, Task } from '../../grading/results/model.ts';
import { countedTasks, isElective } from '../../grading/workbook/task-names.ts';

/** The learner's progress on one task. */
export interface TaskStatus {
  readonly task: Task;
  /** The latest score and the best so far, out of `max`. */
  readonly last: number;
  readonly best: number;
  readonly max: number;
  /** The step at which the latest grading ended, if it is recorded. */
  readonly step: number | undefined;
  /** Whether the task has ever earned a point. */
  readonly started: boolean;
  /** Whether the latest grading earned all points. */
  readonly isDone: boolean;
  /** Whether the file has changed since that grading. */
  readonly isChanged: boolean;
  /** Whether this is the learner's current task or current elective. It may already be done. */
  readonly isCurrent: boolean;
}

export function taskStatuses(
  tasks: readonly Task[],
  progress: Progress,
  changed: readonly string[] = [],
): readonly TaskStatus[] {
  return tasks.map((task) => {
    const max = task.manifest.tests.reduce((sum, { points }) => sum + points, 0);
    const stored = progress[task.id];
    // A task may have had more points before the workbook was updated.
    const best = Math.min(stored?.best ?? 0, max);
    const last = Math.min(stored?.last ?? 0, max);
    return {
      task,
      max,
      last,
      best,
      step: stored?.step?.number,
      started: best > 0,
      isDone: last === max,
      isChanged: changed.includes(task.id),
      isCurrent: stored?.here ?? false,
    };
  });
}

/** The numbered tasks, or the electives in an edition that has nothing else. */
export function countedStatuses(statuses: readonly TaskStatus[]): readonly TaskStatus[] {
  const counted = countedTasks(statuses.map(({ task }) => task));
  return statuses.filter(({ task }) => counted.includes(task));
}

/** The electives that don't count towards the total. */
export function optionalStatuses(statuses: readonly TaskStatus[]): readonly TaskStatus[] {
  const counted = countedStatuses(statuses);
  return statuses.filter((status) => !counted.includes(status));
}

export function electiveStatuses(statuses: readonly TaskStatus[]): readonly TaskStatus[] {
  return statuses.filter(({ task }) => isElective(task.id));
}

/** The unfinished elective that the learner is working on, if any. */
export function currentElective(statuses: readonly TaskStatus[]): TaskStatus | null {
  return optionalStatuses(statuses).find(({ isCurrent, isDone }) => isCurrent && !isDone) ?? null;
}

/**
 * Suggests the next counted task, or null if none is left. The current task comes first, because the learner chose it.
 * Any other is ready, unless none is: started tasks, then the others in numeric order, and last those that the learner
 * skipped. A task that waits gives its turn to a prerequisite. If `taskToSkip` is unfinished, returns the next ready
 * task after it.
 */
export function nextTask(all: readonly TaskStatus[], taskToSkip?: Task): TaskStatus | null {
  const statuses = countedStatuses(all);
  const isReady = (status: TaskStatus): boolean => unmetPrerequisites(status, statuses).length === 0;
  const skipIndex = statuses.findIndex(({ task, isDone }) => task.id === taskToSkip?.id && !isDone);
  if (skipIndex >= 0) {
    const others = unfinished([...statuses.slice(skipIndex + 1), ...statuses.slice(0, skipIndex)]);
    return others.find(isReady) ?? others[0] ?? null;
  }
  const currentIndex = statuses.findIndex(({ isCurrent }) => isCurrent);
  // The last unstarted task before the current one counts as skipped, as does everything before it.
  const from = statuses.findLastIndex(({ started }, i) => i < currentIndex && !started) + 1;
  const [ahead, skipped] = [unfinished(statuses.slice(from)), unfinished(statuses.slice(0, from))];
  const current = ahead.find(({ isCurrent }) => isCurrent);
  if (current) return current;
  const candidates = ahead.length > 0 ? ahead : skipped;
  const wanted = candidates.find((one) => one.started && isReady(one)) ?? candidates[0];
  if (!wanted) return null;
  return withUnmetPrerequisites(wanted, statuses).find(isReady) ?? [...ahead, ...skipped].find(isReady) ?? wanted;
}

function unfinished(statuses: readonly TaskStatus[]): readonly TaskStatus[] {
  return statuses.filter(({ isDone }) => !isDone);
}

/** Returns the task and all that it waits for, directly or not, in numeric order. */
function withUnmetPrerequisites(status: TaskStatus, statuses: readonly TaskStatus[]): readonly TaskStatus[] {
  const found = new Set([status]);
  // A set's iterator also visits the members that are added meanwhile.
  for (const member of found) {
    const ids = unmetPrerequisites(member, statuses);
    for (const other of statuses) if (ids.includes(other.task.id)) found.add(other);
  }
  return statuses.filter((one) => found.has(one));
}

/** Ids of the task's prerequisites that an edition with these tasks leaves out. */
export function omittedPrerequisites({ manifest }: Task, tasks: readonly Task[]): readonly string[] {
  return manifest.needs.filter((id) => !tasks.some((task) => task.id === id));
}

/** Ids of the task's prerequisites that are in this edition and not done. */
export function unmetPrerequisites({ task }: TaskStatus, statuses: readonly TaskStatus[]): readonly string[] {
  return task.manifest.needs.filter((id) => statuses.some((one) => one.task.id === id && !one.isDone));
}

/** Ids of the tasks whose file has changed since it was graded. */
export function changedTasks(statuses: readonly TaskStatus[]): readonly string[] {
  return statuses.filter(({ isChanged }) => isChanged).map(({ task }) => task.id);
}
