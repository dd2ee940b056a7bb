import type { PuzzleText } from './puzzle.ts';

/** One more level of knowledge makes a puzzle as much harder as this many more steps. */
const STEPS_PER_LEVEL = 10;
const DEFAULT_LEVEL = 2;
const [EASY_MAX, MEDIUM_MAX] = [14, 24];

export type Difficulty = 'easy' | 'medium' | 'hard';

interface RatedPuzzle extends Pick<PuzzleText, 'level'> {
  readonly par: number;
}

export interface PuzzleProgress<Item> {
  /** The fewest steps in which the learner has solved the puzzle. Undefined if it is unsolved. */
  readonly bestSteps: (puzzle: Item) => number | undefined;
  readonly isSuggested: (puzzle: Item) => boolean;
}

export interface PuzzleEntry<Item> {
  readonly puzzle: Item;
  readonly difficulty: Difficulty;
  readonly bestSteps: number | undefined;
  /** False once the puzzle is solved. */
  readonly isSuggested: boolean;
}

/** Lists the suggested unsolved puzzles and then the others, each easiest first. */
export function orderPuzzles<Item extends RatedPuzzle>(
  puzzles: readonly Item[],
  progress: PuzzleProgress<Item>,
): readonly PuzzleEntry<Item>[] {
  return puzzles
    .map((puzzle): PuzzleEntry<Item> => {
      const bestSteps = progress.bestSteps(puzzle);
      const isSuggested = bestSteps === undefined && progress.isSuggested(puzzle);
      return { puzzle, difficulty: difficultyOf(puzzle), bestSteps, isSuggested };
    })
    .sort((a, b) => Number(b.isSuggested) - Number(a.isSuggested) || effortOf(a.puzzle) - effortOf(b.puzzle));
}

/** Returns the first unsolved puzzle of an ordered list. */
export function nextPuzzle<Item>(entries: readonly PuzzleEntry<Item>[]): Item | undefined {
  return entries.find(({ bestSteps }) => bestSteps === undefined)?.puzzle;
}

function difficultyOf(puzzle: RatedPuzzle): Difficulty {
  const effort = effortOf(puzzle);
  if (effort <= EASY_MAX) return 'easy';
  return effort <= MEDIUM_MAX ? 'medium' : 'hard';
}

function effortOf({ par, level = DEFAULT_LEVEL }: RatedPuzzle): number {
  return par + (level - 1) * STEPS_PER_LEVEL;
}
