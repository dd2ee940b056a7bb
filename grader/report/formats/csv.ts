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
      points,
      maxPoints,
      outcome,
      headline,
    ]),
  ]);
}

/** Without this mark, Excel reads the file in the system code page instead of UTF-8. */
export const BYTE_ORDER_MARK = '\uFEFF';

/** Formats rows as RFC 4180 CSV. Text is quoted and protected against formula injection. */
export function csvTable(rows: readonly (readonly (string | number)[])[]): string {
  return rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('');
}

/**
 * Matches text that a spreadsheet could treat as a formula, including full-width forms. A leading apostrophe prevents
 * that.
 */
const FORMULA = /^[\s\p{Cc}]*[=+\-@＝＋－＠]|^[\t\r\n]/u;

function formatCell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  return `"${(FORMULA.test(value) ? `'${value}` : value).replaceAll('"', '""')}"`;
}
