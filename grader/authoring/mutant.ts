import type { SetupStep } from '../harness/explore/model.ts';
import type { NodeId } from '../harness/node/node.ts';
import type { PuzzleText } from '../workbook/puzzle.ts';
import { replaceSnippet } from './snippet.ts';

/** Something wrong, planted in correct code by a few edits. */
interface Plant {
  /** The accepted design that it is planted in; the reference unless given. */
  readonly design?: string;
  readonly edits: readonly Edit[];
}

/** What an author says about a puzzle; `grade dev puzzles` finds the way. */
export interface PuzzlePlan extends PuzzleText {
  /** What has happened before the player comes; every node has started, and no more, unless given. */
  readonly setup?: readonly OpeningStep[];
}

/** As in a model, but that a client asks whatever is next in a run by hand. */
export type OpeningStep = Exclude<SetupStep, { do: 'ask' | 'inject' }> | { readonly do: 'ask'; readonly node: NodeId };

/** A mistake that the catalogue has: it must be found, and named. */
export interface Mutant extends Plant {
  /** Its id, such as `L3-OLD-TERM`. */
  readonly mistake: string;
  /**
   * Planted as another person would have made it, and not looked at while the mistake's signs were written:
   * how many of these are named tells how well the signs do with code that nobody has seen.
   */
  readonly second?: true;
  /** Somebody may break it by hand. */
  readonly puzzle?: PuzzlePlan;
}

/** A mistake that the catalogue doesn't have: it must be found, and no name is asked for. */
export interface Slip extends Plant {
  /** What is wrong, in a few words. */
  readonly about: string;
}

/** Replaces a snippet that must occur in the code exactly once, in any layout. */
export interface Edit {
  readonly find: string;
  readonly replace: string;
}

/** What it is called in a sentence about it. */
export function nameOf(planted: Mutant | Slip): string {
  return 'mistake' in planted ? planted.mistake : planted.about;
}

/** The design's code with the mistake in it, or the reason why it can't be planted any more. */
export async function plant(
  design: string,
  planted: Mutant | Slip,
): Promise<{ readonly code: string } | { readonly problem: string }> {
  const { edits } = planted;
  const name = nameOf(planted);
  let code = design;
  for (const { find, replace } of edits) {
    const edited = await replaceSnippet(code, find, replace);
    if ('occurrences' in edited)
      return {
        problem: `${name}: the snippet must occur once in the code, but occurs ${edited.occurrences} times: ${find}`,
      };
    code = edited.code;
  }
  return code === design ? { problem: `${name}: its edits change nothing` } : { code };
}
