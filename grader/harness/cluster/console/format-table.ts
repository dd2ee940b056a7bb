import { formatValue } from './format-values.ts';

/** A table's headings, and its rows of formatted cells. */
interface Table {
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** More rows would exceed the output limit of a step. */
const ROWS_MAX = 200;

/** Draws the table of `console.table`, as Node.js does. `columns` selects the fields to show. */
export function formatTable(data: object, columns?: readonly string[]): string {
  const { headings, rows } = tableOf(data, columns);
  const widths = headings.map((heading, i) => Math.max(heading.length, ...rows.map((row) => row[i]?.length ?? 0)));
  const border = (left: string, middle: string, right: string): string =>
    left + widths.map((width) => '─'.repeat(width + 2)).join(middle) + right;
  const line = (cells: readonly string[]): string =>
    `│ ${widths.map((width, i) => (cells[i] ?? '').padEnd(width)).join(' │ ')} │`;
  return [border('┌', '┬', '┐'), line(headings), border('├', '┼', '┤'), ...rows.map(line), border('└', '┴', '┘')].join(
    '\n',
  );
}

function tableOf(data: object, columns: readonly string[] | undefined): Table {
  if (data instanceof Map)
    return {
      headings: ['(iteration index)', 'Key', 'Values'],
      rows: [...data].slice(0, ROWS_MAX).map((entry, i) => [i, ...entry].map(formatCell)),
    };
  if (data instanceof Set)
    return {
      headings: ['(iteration index)', 'Values'],
      rows: [...data].slice(0, ROWS_MAX).map((item, i) => [i, item].map(formatCell)),
    };
  const entries: [string, unknown][] = Object.entries(data).slice(0, ROWS_MAX);
  const items = entries.map(([, item]) => item);
  // Like Node.js, order the fields as an object's keys: integers first.
  const fields = Object.keys(
    Object.fromEntries((columns ?? items.filter(isObject).flatMap(Object.keys)).map((field) => [field, true])),
  );
  const hasValuesColumn = columns === undefined && !items.every(isObject);
  return {
    headings: ['(index)', ...fields, ...(hasValuesColumn ? ['Values'] : [])],
    rows: entries.map(([index, item]) => [
      index,
      ...fields.map((field) => (isObject(item) && Object.hasOwn(item, field) ? formatCell(item[field]) : '')),
      isObject(item) ? '' : formatCell(item),
    ]),
  };
}

function formatCell(value: unknown): string {
  const isWide = isObject(value) && !Array.isArray(value) && Object.keys(value).length > 2;
  return formatValue(value, { depth: isWide ? -1 : 0, maxArrayLength: 3, breakLength: Infinity });
}

function isObject(value: unknown): value is Record<string, unknown> {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}
