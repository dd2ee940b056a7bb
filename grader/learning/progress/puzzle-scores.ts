import * as v from 'valibot';
import type { Puzzle } from '../../grading/workbook/puzzle.ts';
import { getOwn, type ByTask } from './task-records.ts';
import { recordOf, typeGuard } from '../../base/schema.ts';

/** The fewest steps in which the learner solved each of a task's `grade play` puzzles, by puzzle name. */
export type PuzzleScores = Readonly<Record<string, number>>;

/** Records the step count, unless a better one is recorded. */
export function withSolved(
  solved: ByTask<PuzzleScores>,
  { task, name }: Pick<Puzzle, 'task' | 'name'>,
  steps: number,
): ByTask<PuzzleScores> {
  return { ...solved, [task]: { ...solved[task], [name]: Math.min(steps, getOwn(solved[task], name) ?? steps) } };
}

export const isPuzzleScores = typeGuard<PuzzleScores>(recordOf(v.pipe(v.number(), v.safeInteger())));
