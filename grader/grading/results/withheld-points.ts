import type { Task, TaskResult } from './model.ts';
import { maxPointsOf } from './total-points.ts';

/** The points of the course's tests that this edition of the tasks leaves out. */
export function withheldPointsOf(tasks: readonly Task[]): number {
  return tasks.reduce((sum, { manifest }) => sum + (manifest.withheldPoints ?? 0), 0);
}

/** Records the task's withheld points in a result, unless its total differs from that of the current tests. */
export function withWithheldPoints(result: TaskResult, task: Task): TaskResult {
  const { withheldPoints } = task.manifest;
  return withheldPoints !== undefined && result.maxPoints === maxPointsOf([task])
    ? { ...result, withheldPoints }
    : result;
}
