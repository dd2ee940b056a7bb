import { isInterruptedPass } from '../../grading/results/verdicts.ts';
import type { Progress, Task, TaskProgress, TaskResult } from '../../grading/results/model.ts';
import { isElective } from '../../grading/workbook/task-names.ts';
import type { ByTask } from './task-records.ts';
import { taskStatuses } from './task-status.ts';
import { stepRecordOf } from './step-arrival.ts';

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
      ...stepRecordOf(result, sourceHash, stored),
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
export function withCurrentTask(progress: Progress, taskId: string): Progress {
  const others = Object.entries(progress)
    .filter(([task]) => isElective(task) || !isElective(taskId))
    .map(([task, { here: _, ...entry }]) => [task, entry] as const);
  return {
    ...progress,
    ...Object.fromEntries(others),
    [taskId]: { best: 0, last: 0, ...progress[taskId], here: true },
  };
}

/** Has no schema, so that `npx grade` starts without loading Valibot. */
export function isTaskProgress(value: unknown): value is TaskProgress {
  const { best, last } = (value ?? {}) as { best?: unknown; last?: unknown };
  return typeof best === 'number' && typeof last === 'number';
}
