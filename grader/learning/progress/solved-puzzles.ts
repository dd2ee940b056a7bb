import { join } from 'node:path';
import { openTaskStore, updateOrWarn } from './task-store.ts';
import { isPuzzleScores, withSolved } from './puzzle-scores.ts';
import type { Puzzle } from '../../grading/workbook/puzzle.ts';
import { getOwn } from './task-records.ts';

/** Returns a puzzle's best step count; undefined if it is unsolved. */
export type BestStepsLookup = (puzzle: Pick<Puzzle, 'task' | 'name'>) => number | undefined;

export async function readSolved(root: string): Promise<BestStepsLookup> {
  const solved = await openTaskStore(puzzlesFile(root), isPuzzleScores).read();
  return ({ task, name }) => getOwn(solved[task], name);
}

/** Saves the step count unless a better one is stored. Returns a warning if the file was damaged or unwritable. */
export function saveSolved(root: string, puzzle: Puzzle, steps: number): Promise<string | null> {
  return updateOrWarn(
    puzzlesFile(root),
    isPuzzleScores,
    (solved) => withSolved(solved, puzzle, steps),
    'list',
    'The solved puzzle was not recorded',
  );
}

function puzzlesFile(root: string): string {
  return join(root, '.grade', 'puzzles.json');
}
