import { escapeText } from '../../../../base/text/escape.ts';
import type { Hunk } from '../../../../base/text/line-diff.ts';
import type { LoadProblem } from '../../../../grading/results/model.ts';
import type { ReportOptions } from './paint.ts';
import { widthOf, wrapAfter, cut } from './wrap.ts';

/** The places after which a line of code reads best when it is broken, the best first. */
const BREAKS = [
  /^(?:\} )?(?:else )?(?:if|for|while) \(.*?\) (?=[a-z]\w*[ .(;[])/g,
  / (?:\|\||&&|\?\?) /g,
  / (?:=>|\?|:|=) /g,
  /, /g,
];
/** A break must leave at least this share of the first line filled. */
const FILLED_MIN = 0.4;

/** Breaks a line of code that doesn't fit at an operator or after a header, where a programmer would. */
export function wrapCode(prefix: string, code: string, width: number, continuation: string): readonly string[] {
  const room = width - widthOf(prefix);
  if (widthOf(code) <= room) return [prefix + code];
  const ends = BREAKS.map((pattern) =>
    [...code.matchAll(pattern)]
      .map(({ index, 0: match }) => index + match.length)
      .findLast((end) => end >= room * FILLED_MIN && widthOf(code.slice(0, end).trimEnd()) <= room),
  ).filter((end) => end !== undefined);
  const end = ends.find((one) => widthOf(continuation + code.slice(one)) <= width) ?? ends[0];
  if (end === undefined) return wrapAfter(prefix, code, width, continuation);
  return [prefix + code.slice(0, end).trimEnd(), ...wrapCode(continuation, code.slice(end), width, continuation)];
}

/** The columns that stay visible after the caret. */
const CONTEXT = 12;

/**
 * Fits the rows of a compiler's code frame, such as `12 | code`, to a width. An ellipsis marks each cut. If the caret is
 * too far to the right, its line is cut on the left too.
 */
export function fitFrame(
  rows: readonly string[],
  caret: LoadProblem['caret'] | null,
  width: number,
): readonly string[] {
  const { row: caretIndex = -1, codeStart = 0 } = caret ?? {};
  const caretRow = rows[caretIndex] ?? '';
  const needed = Math.min(caretRow.length + CONTEXT, Math.max(caretRow.length, rows[caretIndex - 1]?.length ?? 0));
  const shift = Math.min(needed - width, caretRow.length - codeStart - 2);
  return rows.map((row, i) => {
    if (shift <= 0 || (i !== caretIndex && i !== caretIndex - 1)) return cut(row, width);
    return cut(`${row.slice(0, codeStart)}${i === caretIndex ? ' ' : '…'}${row.slice(codeStart + shift + 1)}`, width);
  });
}

/** Formats a hunk with an indent: `-` marks the lines of the first text, and `+` those of the second. */
export function hunkLines({ lines }: Hunk, paint: ReportOptions['paint']): readonly string[] {
  return lines.map(({ of, text }) => {
    const line = escapeText(text);
    if (of === 'both') return `    ${line}`.trimEnd();
    return of === 'first' ? paint.bad(`  - ${line}`.trimEnd()) : paint.good(`  + ${line}`.trimEnd());
  });
}
