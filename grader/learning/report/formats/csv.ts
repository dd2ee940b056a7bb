import Papa from 'papaparse';
import type { ReportCard } from './report-card.ts';

const columns = ['task', 'title', 'test', 'source', 'points', 'max points', 'outcome', 'what went wrong'];

/** Formats the results as CSV with one row per test. */
export function csv({ tests, tasks }: ReportCard): string {
  const titles = new Map(tasks.map(({ id, title }) => [id, title]));
  return csvTable([
    columns,
    ...tests.map(({ task, name, source, points, maxPoints, outcome, headline }) => [
      task,
      titles.get(task) ?? '',
      name,
      source,
      outcome === 'unjudged' ? '' : points,
      maxPoints,
      outcome,
      headline,
    ]),
  ]);
}

/** Without this mark, Excel reads the file in the system code page instead of UTF-8. */
export const BYTE_ORDER_MARK = '\uFEFF';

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
