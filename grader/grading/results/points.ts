import { sum } from '../../base/arithmetic.ts';
import type { Results, Task, TaskResult } from './model.ts';

export interface Points {
  readonly points: number;
  readonly maxPoints: number;
}

/** Gradebooks keep two decimals. */
export function roundPoints(points: number): number {
  return Math.round(points * 100) / 100;
}

/** Adds points without floating-point error. Those of a class may have decimals. */
export function addPoints(points: readonly number[]): number {
  return roundPoints(sum(points));
}

export function totalPoints({ tasks }: Results): Points {
  return {
    points: addPoints(tasks.map(({ points }) => points)),
    maxPoints: addPoints(tasks.map(({ maxPoints }) => maxPoints)),
  };
}

/** The points that all tests of these tasks are worth. */
export function maxPointsOf(tasks: readonly Task[]): number {
  return addPoints(tasks.flatMap(({ manifest }) => manifest.tests).map(({ points }) => points));
}

/** The points of the course's tests that this edition of the tasks leaves out. */
export function withheldPointsOf(tasks: readonly Task[]): number {
  return addPoints(tasks.map(({ manifest }) => manifest.withheldPoints ?? 0));
}

/** Records the task's withheld points in a result, unless its total differs from that of the current tests. */
export function withWithheldPoints(result: TaskResult, task: Task): TaskResult {
  const { withheldPoints } = task.manifest;
  return withheldPoints !== undefined && result.maxPoints === maxPointsOf([task])
    ? { ...result, withheldPoints }
    : result;
}
