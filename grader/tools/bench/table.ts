import type { Cost } from './run-command.ts';

export interface Row {
  readonly name: string;
  /** The unit at the time of this case. */
  readonly unitMs: number;
  readonly cost: Cost;
  /** The cost in the revision that is compared. */
  readonly before?: Cost | undefined;
}

const COLUMNS = ['Seconds', 'Units', 'Peak MB'];
const COMPARISON_COLUMNS = ['Seconds before', 'Units before', 'Peak MB before', 'After ÷ before'];
const NAME_WIDTH = 52;

/** Returns the first two lines of a Markdown table. The widths are fixed, so that each row can be printed at once. */
export function formatHeader(isComparison: boolean): string {
  const titles = [...COLUMNS, ...(isComparison ? COMPARISON_COLUMNS : [])];
  const rules = titles.map((title) => ':'.padStart(title.length, '-'));
  return `${formatLine('Case', titles)}\n${formatLine('-'.repeat(NAME_WIDTH), rules)}`;
}

export function formatRow({ name, unitMs, cost, before }: Row): string {
  const cellsOf = ({ ms, mb }: Cost): readonly string[] => [seconds(ms), (ms / unitMs).toFixed(1), mb.toFixed(0)];
  return formatLine(name, [
    ...cellsOf(cost),
    ...(before ? [...cellsOf(before), (cost.ms / before.ms).toFixed(2)] : []),
  ]);
}

export function describeUnit(unitsMs: readonly number[]): string {
  return `One unit is \`vitest run\` with one empty test. Its seconds during this run: ${unitsMs.map(seconds).join(', ')}.`;
}

function formatLine(name: string, cells: readonly string[]): string {
  const titles = [...COLUMNS, ...COMPARISON_COLUMNS];
  return `| ${[name.padEnd(NAME_WIDTH), ...cells.map((cell, i) => cell.padStart(titles[i]?.length ?? 0))].join(' | ')} |`;
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(2);
}
