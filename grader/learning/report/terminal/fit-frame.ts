import { cut } from './wrap.ts';

const CARET_ROW = /^ *\| *\^$/;
/** The columns that stay visible after the caret. */
const CONTEXT = 12;

/**
 * Fits the rows of a compiler's code frame, such as `12 | code`, to a width. An ellipsis marks each cut. If the caret is
 * too far to the right, its line is cut on the left too.
 */
export function fitFrame(rows: readonly string[], width: number): readonly string[] {
  const caretIndex = rows.findIndex((row) => CARET_ROW.test(row));
  const caretRow = rows[caretIndex] ?? '';
  const codeStart = caretRow.indexOf('|') + '| '.length;
  const needed = Math.min(caretRow.length + CONTEXT, Math.max(caretRow.length, rows[caretIndex - 1]?.length ?? 0));
  const shift = Math.min(needed - width, caretRow.length - codeStart - 2);
  return rows.map((row, i) => {
    if (shift <= 0 || (i !== caretIndex && i !== caretIndex - 1)) return cut(row, width);
    return cut(`${row.slice(0, codeStart)}${i === caretIndex ? ' ' : '…'}${row.slice(codeStart + shift + 1)}`, width);
  });
}
