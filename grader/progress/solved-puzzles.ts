import { join } from 'node:path';
import { keptByTask, notKept, type ByTask } from './kept-by-task.ts';
import type { Puzzle } from '../workbook/puzzle.ts';

/** The fewest steps in which each puzzle of a task was solved, by its name. */
type SolvedOfTask = Readonly<Record<string, number>>;

/** In how many steps a puzzle was solved at best; undefined where it never was. */
export type SolvedIn = (puzzle: Pick<Puzzle, 'task' | 'name'>) => number | undefined;

export async function readSolved(root: string): Promise<SolvedIn> {
  const solved = await keptByTask(fileIn(root), isSolvedOfTask).read();
  return ({ task, name }) => new Map(Object.entries(solved[task] ?? {})).get(name);
}

/** Keeps the better result. Answers with a sentence when it could not be kept. */
export async function keepSolved(root: string, { task, name }: Puzzle, steps: number): Promise<string | null> {
  const file = fileIn(root);
  const withResult = (solved: ByTask<SolvedOfTask>): ByTask<SolvedOfTask> => ({
    ...solved,
    [task]: { ...solved[task], [name]: Math.min(steps, solved[task]?.[name] ?? steps) },
  });
  try {
    const aside = await keptByTask(file, isSolvedOfTask).update(withResult);
    return aside === null ? null : `${file} could not be read. It was moved to ${aside}, and a new list was started.`;
  } catch (error) {
    return notKept('The solved puzzle was not recorded', file, error).sentence;
  }
}

function isSolvedOfTask(value: unknown): value is SolvedOfTask {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    Object.values(value).every((steps) => Number.isSafeInteger(steps))
  );
}

function fileIn(root: string): string {
  return join(root, '.grade', 'puzzles.json');
}
