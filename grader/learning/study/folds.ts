import { createParser, markdownLines } from '../../base/markdown/markdown.ts';

/** A top-level `<details>` element of a lesson. */
export interface Fold {
  readonly summary: string;
  /** The Markdown inside the element, after its summary. */
  readonly body: string;
  /** The number in the last heading before it, if that heading is a step's. */
  readonly step: number | undefined;
  /** Range of source lines, zero-based and excluding `end`. */
  readonly start: number;
  readonly end: number;
}

/** The summary of the fold that tells how to write a step's code. */
export const WALKTHROUGH = 'Walkthrough';

/** The summary of a lesson's last fold, which lists what it taught. */
export const RULES_FOLD = 'The rules';

const OPENING = /^<details\b[^>]*>\s*<summary>(.*?)<\/summary>/s;

/** Finds a lesson's folds. Their tags must stand on lines of their own, as GitHub requires for Markdown inside them. */
export function foldsOf(lesson: string): readonly Fold[] {
  const lines = markdownLines(lesson);
  const tokens = createParser().set({ html: true }).parse(lines.join('\n'), {});
  const folds: Fold[] = [];
  let step: number | undefined;
  let start = 0;
  let depth = 0;
  for (const [i, { type, map, level }] of tokens.entries()) {
    if (type === 'heading_open' && depth === 0) step = stepNumberOf(tokens[i + 1]?.content ?? '');
    if (type !== 'html_block' || level > 0 || !map) continue;
    for (let line = map[0]; line < map[1]; line++) {
      for (const [tag] of (lines[line] ?? '').matchAll(/<\/?details\b/g)) {
        if (tag === '<details' && depth++ === 0) start = line;
        else if (tag === '</details' && depth > 0 && --depth === 0) folds.push(foldAt(lines, start, line + 1, step));
      }
    }
  }
  return folds;
}

/** Returns the lesson without some of its folds, with LF line endings. */
export function withoutFolds(lesson: string, isRemoved: (fold: Fold) => boolean): string {
  const lines = markdownLines(lesson);
  for (const { start, end } of foldsOf(lesson).filter(isRemoved).toReversed())
    lines.splice(start, end - start + (lines[end] === '' && end + 1 < lines.length ? 1 : 0));
  return lines.join('\n');
}

export function isWalkthrough({ summary }: Fold): boolean {
  return summary === WALKTHROUGH;
}

export function stepNumberOf(heading: string): number | undefined {
  const digits = /^Step (\d+)\b/.exec(heading)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

function foldAt(lines: readonly string[], start: number, end: number, step: number | undefined): Fold {
  const text = lines.slice(start, end).join('\n').trim();
  const [opening = '', summary = ''] = OPENING.exec(text) ?? [];
  const body = text.slice(opening.length, text.lastIndexOf('</details')).trim();
  return { summary: summary.trim(), body, step, start, end };
}

/** Returns the Markdown of a step's walkthrough, if the lesson has one. */
export function walkthroughOf(lesson: string, step: number): string | undefined {
  // Loading the parser takes time.
  if (!lesson.includes(WALKTHROUGH)) return undefined;
  return foldsOf(lesson).find((one) => isWalkthrough(one) && one.step === step)?.body;
}

/** Returns the Markdown of the rules that end a lesson, or an empty text if it has none. */
export function rulesOf(lesson: string): string {
  if (!lesson.includes(RULES_FOLD)) return '';
  return foldsOf(lesson).findLast(({ summary }) => summary === RULES_FOLD)?.body ?? '';
}
