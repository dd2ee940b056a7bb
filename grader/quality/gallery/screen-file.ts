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

export function faultyLinesOn(screen: string, { faultyLines }: Draft): readonly number[] {
  const shown = linesShownOn(screen);
  return faultyLines.filter((line) => shown.includes(line));
}

/** Returns the text of a draft's `.screen.txt` file. */
export function formatScreenFile(draft: Draft, { screen, hints }: Outputs): string {
  const heading = `Faulty lines on the screen: ${faultyLinesOn(screen, draft).join(', ') || 'none'}\n`;
  return [...(draft.faultyLines.length > 0 ? [heading] : []), screen, ...hints].join(`${'─'.repeat(COLUMNS)}\n`);
}
