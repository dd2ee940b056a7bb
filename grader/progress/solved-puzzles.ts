import { join } from 'node:path';
import { openTaskStore, toSaveFailure, type ByTask } from './task-store.ts';
import type { Puzzle } from '../workbook/puzzle.ts';

/** The fewest steps in which the learner solved each of a task's `grade play` puzzles, by puzzle name. */
type PuzzleScores = Readonly<Record<string, number>>;

/** Returns a puzzle's best step count; undefined if it is unsolved. */
export type BestStepsLookup = (puzzle: Pick<Puzzle, 'task' | 'name'>) => number | undefined;

export async function readSolved(root: string): Promise<BestStepsLookup> {
  const solved = await openTaskStore(puzzlesFile(root), isPuzzleScores).read();
  return ({ task, name }) => new Map(Object.entries(solved[task] ?? {})).get(name);
}

/** Saves the step count unless a better one is stored. Returns a warning if the file was damaged or unwritable. */
export async function saveSolved(root: string, { task, name }: Puzzle, steps: number): Promise<string | null> {
  const file = puzzlesFile(root);
  const withResult = (solved: ByTask<PuzzleScores>): ByTask<PuzzleScores> => ({
    ...solved,
    [task]: { ...solved[task], [name]: Math.min(steps, solved[task]?.[name] ?? steps) },
  });
  try {
    const backup = await openTaskStore(file, isPuzzleScores).update(withResult);
    return backup === null ? null : `${file} could not be read. It was moved to ${backup}, and a new list was started.`;
  } catch (error) {
    return toSaveFailure('The solved puzzle was not recorded', file, error).sentence;
  }
}

function isPuzzleScores(value: unknown): value is PuzzleScores {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    Object.values(value).every((steps) => Number.isSafeInteger(steps))
  );
}

function puzzlesFile(root: string): string {
  return join(root, '.grade', 'puzzles.json');
}
