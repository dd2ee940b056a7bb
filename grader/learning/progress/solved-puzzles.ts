import { join } from 'node:path';
import { openTaskStore, toSaveFailure } from './task-store.ts';
import { isPuzzleScores, withSolved } from './puzzle-scores.ts';
import type { Puzzle } from '../../grading/workbook/puzzle.ts';

/** Returns a puzzle's best step count; undefined if it is unsolved. */
export type BestStepsLookup = (puzzle: Pick<Puzzle, 'task' | 'name'>) => number | undefined;

export async function readSolved(root: string): Promise<BestStepsLookup> {
  const solved = await openTaskStore(puzzlesFile(root), isPuzzleScores).read();
  return ({ task, name }) => new Map(Object.entries(solved[task] ?? {})).get(name);
}

/** Saves the step count unless a better one is stored. Returns a warning if the file was damaged or unwritable. */
export async function saveSolved(root: string, { task, name }: Puzzle, steps: number): Promise<string | null> {
  const file = puzzlesFile(root);
  try {
    const backup = await openTaskStore(file, isPuzzleScores).update((solved) =>
      withSolved(solved, { task, name }, steps),
    );
    return backup === null ? null : `${file} could not be read. It was moved to ${backup}, and a new list was started.`;
  } catch (error) {
    return toSaveFailure('The solved puzzle was not recorded', file, error).sentence;
  }
}

function puzzlesFile(root: string): string {
  return join(root, '.grade', 'puzzles.json');
}
