import type { SubmissionTiming } from '../uploads/attempt.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { addPoints } from '../../../grading/results/points.ts';

export interface Mark {
  /** After late penalties. */
  readonly points: number;
  readonly rawPoints: number;
}

/** Adds up the tasks. Each is penalized for the lateness of the attempt that it comes from. */
export function markOf({ tasks }: StoredSubmission): Mark {
  return {
    points: addPoints(tasks.map(({ result, timing }) => penalize(result.points, timing))),
    rawPoints: addPoints(tasks.map(({ result }) => result.points)),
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
