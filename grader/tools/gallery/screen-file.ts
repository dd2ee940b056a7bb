import type { Draft } from './drafts.ts';
import { COLUMNS, type Outputs } from './render.ts';

/** No screen between two steps of a lesson is longer, at `COLUMNS`. */
export const STEP_SCREEN_LINES_MAX = 40;

export function countLines(screen: string): number {
  return screen.trimEnd().split('\n').length;
}

/** Returns the numbers of the lines of code that a screen quotes. */
export function linesShownOn(screen: string): readonly number[] {
  // A statement that spans lines has the number of its first, and its note names a marked one.
  return [...screen.matchAll(/^ +>? +(\d+) \||\bon line (\d+)\)/gm)].map(([, first, marked]) =>
    Number(first ?? marked),
  );
}

/** Returns the line numbers of each listing, which ends at the next heading. */
export function listingsOn(screen: string): readonly (readonly number[])[] {
  return screen
    .split(/^ {2}(?![ >]).*$/m)
    .map((part) => Array.from(part.matchAll(/^ +>? +(\d+) \|/gm), ([, line]) => Number(line)))
    .filter((lines) => lines.length > 0);
}

export function markedLinesOn(screen: string): readonly number[] {
  // A statement that spans lines has the number of its first, and its note names the marked one.
  return Array.from(screen.matchAll(/^ +> +(\d+) \|(?:.*(?:\n +\|.*)*?\bon line (\d+)\))?/gm), ([, first, marked]) =>
    Number(marked ?? first),
  );
}

export function faultyLinesOn(screen: string, { bugs }: Draft): readonly number[] {
  const shown = linesShownOn(screen);
  return bugs.flatMap(({ lines }) => lines).filter((line) => shown.includes(line));
}

/** Returns the text of a draft's `.screen.txt` file. */
export function formatScreenFile(draft: Draft, { screen, hints }: Outputs): string {
  const heading = `Faulty lines on the screen: ${faultyLinesOn(screen, draft).join(', ') || 'none'}\n`;
  return [...(draft.bugs.length > 0 ? [heading] : []), screen, ...hints].join(`${'─'.repeat(COLUMNS)}\n`);
}
