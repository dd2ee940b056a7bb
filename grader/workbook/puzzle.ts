import type { Schedule } from '../harness/cluster/schedule.ts';
import { checkersNamed } from '../harness/protocol/known.ts';

/** What a player is told at once. */
export interface PuzzleText {
  /** As it is asked for: `two-leaders`. No other puzzle has it. */
  readonly name: string;
  /** What this code does wrong, in a sentence. */
  readonly wrong: string;
  /** What is to be brought about, in a sentence. */
  readonly goal: string;
  /** Name of the rule that this breaks: it alone is looked at, since a finer one would end the run sooner. */
  readonly breaks: string;
}

/** A way to break the rule, as a player's clicks make it. */
export interface PuzzleWay {
  /** With so many steps the puzzle begins. */
  readonly opening: number;
  readonly schedule: Schedule;
}

/** A cluster with a planted mistake that somebody is to break by hand. */
export interface Puzzle extends PuzzleText, PuzzleWay {
  /** Folder name of the task in whose part the mistake is. */
  readonly task: string;
  /** What comes of the mistake, as the catalogue says it. */
  readonly symptom: string;
  /** The part with the mistake in it, minified: nobody reads a solution by accident. */
  readonly code: string;
}

/** Steps of the shortest way that is known. */
export function parOf({ opening, schedule }: PuzzleWay): number {
  return schedule.length - opening;
}

/** What the page is told of it. */
export interface ShownPuzzle extends Omit<Puzzle, 'code' | 'breaks'> {
  /** The rule that is to be broken, with its source. */
  readonly rule: string;
}

export function shownPuzzle({ code: _code, breaks, ...puzzle }: Puzzle): ShownPuzzle {
  return {
    ...puzzle,
    rule: checkersNamed([breaks])
      .map(({ name, source }) => `${name} (${source})`)
      .join(),
  };
}
