import type { Results, Task } from './model.ts';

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
