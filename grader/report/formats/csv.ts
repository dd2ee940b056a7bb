import type { ReportCard } from './report-card.ts';

const columns = ['task', 'title', 'test', 'source', 'points', 'max points', 'outcome', 'what went wrong'];

/** A row for each test. */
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

/** Without it, Excel takes a file for the system's own code page. */
export const BYTE_ORDER_MARK = '\uFEFF';

/** Rows as a spreadsheet reads them (RFC 4180). Text is quoted, and none of it is run as a formula. */
export function csvTable(rows: readonly (readonly (string | number)[])[]): string {
  return rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');
}

/** Begins a formula in some spreadsheet, in its full-width form too; an apostrophe before it says that it is text. */
const FORMULA = /^[\s\p{Cc}]*[=+\-@＝＋－＠]|^[\t\r\n]/u;

function cell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  return `"${(FORMULA.test(value) ? `'${value}` : value).replaceAll('"', '""')}"`;
}
