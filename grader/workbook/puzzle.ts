import type { Schedule } from '../harness/cluster/schedule.ts';
import { checkersNamed } from '../harness/protocol/registry.ts';

/** A puzzle's description. */
export interface PuzzleText {
  /** The unique name used on the command line, such as `two-leaders`. */
  readonly name: string;
  /** One sentence that describes the bug. */
  readonly wrong: string;
  /** One sentence that describes the outcome to provoke. */
  readonly goal: string;
  /**
   * The id of the invariant (rule) to violate. No other is checked, since a stricter one could end the run too early.
   */
  readonly breaks: string;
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
}

/** The par score: how many steps the shortest known solution takes after the opening. */
export function parOf({ opening, schedule }: PuzzleSolution): number {
  return schedule.length - opening;
}

/** The puzzle data embedded in the page. */
export interface PuzzleView extends Omit<Puzzle, 'code' | 'breaks'> {
  /** The name and source of the rule to violate. */
  readonly rule: string;
}

export function toPuzzleView({ code: _code, breaks, ...puzzle }: Puzzle): PuzzleView {
  return {
    ...puzzle,
    rule: checkersNamed([breaks])
      .map(({ name, source }) => `${name} (${source})`)
      .join(),
  };
}
