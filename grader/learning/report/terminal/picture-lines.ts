import type { HistoryDiagram } from '../../../explain/diagram/history-diagram.ts';
import type { RunPicture } from '../../../explain/diagram/picture.ts';
import { barLines } from './history-lines.ts';
import type { Layout } from './layout/paint.ts';
import { wrap, widthOf, padTo, wrapAfter } from './layout/wrap.ts';

const GAP = '  ';
/** Narrower remarks would be unreadable, so they get a table of their own. */
const REMARK_WIDTH_MIN = 20;

type Table = readonly (readonly string[])[];

/** Draws the picture below a run's story. It needs no colour. */
export function pictureLines(
  { picture, history }: { readonly picture: RunPicture | null; readonly history: HistoryDiagram | null },
  layout: Layout,
): readonly string[] {
  if (history) return barLines(history, layout);
  if (!picture) return [];
  const { header, rows, legend } = picture;
  return [
    ...tableLines(header.some(Boolean) ? [header, ...rows] : rows, layout.width),
    ...(legend === '' ? [] : wrap(legend, layout.width).map(layout.paint.dim)),
  ];
}

/** Wraps the last column. Columns that still don't fit continue in a second table. */
function tableLines(table: Table, width: number): readonly string[] {
  const widths = (table[0] ?? []).map((_, i) => Math.max(...table.map((row) => widthOf(row[i] ?? ''))));
  const startOf = (column: number): number => widths.slice(0, column).reduce((sum, one) => sum + one + GAP.length, 0);
  const overflow = widths.findIndex(
    (one, i) => i > 1 && one > 0 && startOf(i) + Math.min(one, REMARK_WIDTH_MIN) > width,
  );
  const count = overflow < 0 ? widths.findLastIndex((one) => one > 0) + 1 : overflow;
  const lines = table.flatMap((row) => {
    const start = row
      .slice(0, count - 1)
      .map((cell, i) => padTo(cell, widths[i] ?? 0) + GAP)
      .join('');
    return wrapAfter(start, row[count - 1] ?? '', width).map((line) => line.trimEnd());
  });
  if (overflow < 0) return lines;
  const rest = table
    .map(([name = '', ...cells]) => [name, ...cells.slice(count - 1)])
    .filter((row) => row.slice(1).some((cell) => cell !== ''));
  return [...lines, '', ...tableLines(rest, width)];
}
