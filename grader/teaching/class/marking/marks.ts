import type { SubmissionTiming } from '../uploads/attempt.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { sum } from '../../../base/arithmetic.ts';

export interface Mark {
  /** After late penalties. */
  readonly points: number;
  readonly rawPoints: number;
}

/** Adds up the tasks. Each is penalized for the lateness of the attempt that it comes from. */
export function markOf({ tasks }: StoredSubmission): Mark {
  return {
    points: roundPoints(sum(tasks.map(({ result, timing }) => penalize(result.points, timing)))),
    rawPoints: sum(tasks.map(({ result }) => result.points)),
  };
}

export function penalize(points: number, timing: SubmissionTiming | undefined): number {
  return (points * (100 - (timing?.penaltyPercent ?? 0))) / 100;
}

/** Returns the submission time and lateness of the latest graded attempt, or of the first if all were too late. */
export function timingOf({ tasks, tooLate }: StoredSubmission): SubmissionTiming | undefined {
  const timings = tasks.flatMap(({ timing }) => timing ?? []);
  return tooLate ?? timings.sort((a, b) => Date.parse(a.submitted) - Date.parse(b.submitted)).at(-1);
}

/** Gradebooks keep two decimals. */
export function roundPoints(points: number): number {
  return Math.round(points * 100) / 100;
}
