import Papa from 'papaparse';

/**
 * Text that a spreadsheet could run as a formula, also in full-width characters or after blanks. A negative number is
 * none, and neither is a lone `-`, which is Moodle's empty cell.
 */
const FORMULA = /^(?!-(?:\d+(?:[.,]\d+)?)?$)(?:[\s\p{Cc}]*[=+\-@＝＋－＠]|[\t\r\n])/u;

/** Writes all of the grader's CSV. A formula gets a leading apostrophe, which makes it text. */
export function csvTable(
  rows: readonly (readonly (string | number)[])[],
  quoted: 'all text' | 'where needed' = 'all text',
): string {
  // In some languages, a spreadsheet splits a line at semicolons or tabs.
  const quotes = (cell: unknown): boolean => typeof cell === 'string' && (quoted === 'all text' || /[;\t]/.test(cell));
  return rows.map((row) => `${Papa.unparse([row], { escapeFormulae: FORMULA, quotes })}\r\n`).join('');
}
