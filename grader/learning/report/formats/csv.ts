import { csvTable } from './csv-table.ts';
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
