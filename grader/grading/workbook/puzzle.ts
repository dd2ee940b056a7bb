import type { Hunk } from '../../base/text/line-diff.ts';
import type { Schedule } from '../../harness/cluster/schedule.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';

/** A puzzle's description. */
export interface PuzzleText {
  /** The unique name used on the command line, such as `two-leaders`. */
  readonly name: string;
  /** One sentence that describes the bug. */
  readonly wrong: string;
  /** One sentence that describes the outcome to provoke. Reaching it must violate the invariant in `breaks`. */
  readonly goal: string;
  /**
   * The id of the invariant (rule) to violate. No other is checked, since a stricter one could end the run too early.
   */
  readonly breaks: string;
  /** One sentence that says how to correct the bug. It is shown once the puzzle is solved. */
  readonly fix?: string;
  /**
   * How much the player must know: 1 for Raft's votes and majorities, 2 (the default) for Raft's other core rules or
   * Paxos, and 3 for anything that builds on those.
   */
  readonly level?: 1 | 2 | 3;
}

/** A schedule that violates the rule, using only steps that a player can choose. */
export interface PuzzleSolution {
  /** How many of the steps have already been taken when the puzzle starts. */
  readonly opening: number;
  readonly schedule: Schedule;
}

/** A cluster with a deliberate bug, which the player exposes by scheduling events by hand. */
export interface Puzzle extends PuzzleText, PuzzleSolution {
  /** The id of the task whose module contains the bug. */
  readonly task: string;
  /** The symptom from the mistake catalogue. */
  readonly symptom: string;
  /** The buggy module, minified so that learners don't read a solution by accident. */
  readonly code: string;
  /** The bug's id in the mistake catalogue. Absent if a hand-out doesn't record it. */
  readonly mistake?: string;
  /** From the buggy code to the correct code. Absent if the edition doesn't have it. */
  readonly diff?: readonly Hunk[];
}

/** A puzzle as one learner may see it. */
export interface LearnerPuzzle extends Puzzle {
  /** Unless this is set, `diff` is shown only after a warning. */
  readonly isTaskSolved?: boolean;
}

/** Removes the diff if the task is unsolved and the edition doesn't reveal the solutions of unsolved tasks. */
export function toLearnerPuzzle(
  puzzle: Puzzle,
  { isTaskSolved, allowsReveal }: { readonly isTaskSolved: boolean; readonly allowsReveal: boolean },
): LearnerPuzzle {
  return { ...(isTaskSolved || allowsReveal ? puzzle : withoutDiff(puzzle)), isTaskSolved };
}

/** The par score: how many steps the shortest known solution takes after the opening. */
export function parOf({ opening, schedule }: PuzzleSolution): number {
  return schedule.length - opening;
}

/** The puzzle data embedded in the page. */
export interface PuzzleView extends Omit<LearnerPuzzle, 'code' | 'breaks'> {
  /** The name and source of the rule to violate. */
  readonly rule: string;
}

export function toPuzzleView({ code: _code, breaks, ...puzzle }: LearnerPuzzle): PuzzleView {
  return {
    ...puzzle,
    rule: checkersNamed([breaks], puzzle.task)
      .map(({ name, source }) => `${name} (${source})`)
      .join(),
  };
}

/** Removes the excerpt of a solution from a puzzle or a code change. */
export function withoutDiff<Item extends { readonly diff?: readonly Hunk[] }>(item: Item): Omit<Item, 'diff'> {
  const { diff: _diff, ...rest } = item;
  return rest;
}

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
