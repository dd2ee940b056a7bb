import { padTo, widthOf } from './wrap.ts';

/** Pads each cell to the width of its column. */
export function alignColumns(rows: readonly (readonly string[])[], separator = '  '): readonly string[] {
  const columnWidth = (column: number): number => Math.max(...rows.map((row) => widthOf(row[column] ?? '')));
  return rows.map((row) =>
    row
      .map((cell, column) => padTo(cell, columnWidth(column)))
      .join(separator)
      .trimEnd(),
  );
}
