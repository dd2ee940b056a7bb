import type { Results, Task, TaskResult } from './model.ts';

export interface Points {
  readonly points: number;
  readonly maxPoints: number;
}

export function totalPoints({ tasks }: Results): Points {
  return {
    points: tasks.reduce((sum, { points }) => sum + points, 0),
    maxPoints: tasks.reduce((sum, { maxPoints }) => sum + maxPoints, 0),
  };
}

/** The points that all tests of these tasks are worth. */
export function maxPointsOf(tasks: readonly Task[]): number {
  return tasks.flatMap(({ manifest }) => manifest.tests).reduce((sum, { points }) => sum + points, 0);
}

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
