import { element, fillClass, MARGIN, svgFile, textAt, textWidth, LINE_HEIGHT, type Fill } from './svg.ts';

export interface Cell {
  readonly text: string;
  readonly fill?: Fill;
  /** Draws a thick border. */
  readonly isMarked?: boolean;
}

export interface GridRow {
  readonly label: string;
  /** Null leaves a gap. */
  readonly cells: readonly (Cell | null)[];
  /** Text to the right of the cells. */
  readonly note?: string;
}

/** A table of boxes, such as the servers' logs at one moment. */
export interface Panel {
  readonly caption?: string;
  /** The heading above the row labels, followed by those above the cells. */
  readonly headings?: readonly string[];
  readonly rows: readonly GridRow[];
}

const CELL = { widthMin: 30, height: 24, padding: 12 };
const GAP = { row: 4, column: 12, panel: 14 };

/** Draws panels one below the other, with their columns aligned. */
export function gridFigure(title: string, panels: readonly Panel[]): string {
  const rows = panels.flatMap((panel) => panel.rows);
  const widest = (texts: readonly (string | undefined)[]): number =>
    Math.max(0, ...texts.map((text = '') => textWidth(text)));
  const cellsLeft =
    MARGIN + GAP.column + widest([...rows.map(({ label }) => label), ...panels.map(({ headings }) => headings?.[0])]);
  const columnCount = Math.max(...rows.map(({ cells }) => cells.length));
  const widths = Array.from({ length: columnCount }, (_, i) => {
    const texts = [...rows.map(({ cells }) => cells[i]?.text), ...panels.map(({ headings }) => headings?.[i + 1])];
    return Math.max(CELL.widthMin, widest(texts) + CELL.padding);
  });
  const leftOf = (column: number): number => widths.slice(0, column).reduce((sum, width) => sum + width, cellsLeft);
  const centreOf = (column: number): number => (leftOf(column) + leftOf(column + 1)) / 2;
  const notesLeft = leftOf(columnCount) + GAP.column;

  const drawRow = ({ label, cells, note }: GridRow, top: number): readonly string[] => {
    const textTop = top + (CELL.height - LINE_HEIGHT) / 2;
    const drawCell = ({ text, fill = 'plain', isMarked }: Cell, column: number): readonly string[] => [
      element('rect', {
        class: `box ${fillClass(fill)}${isMarked ? ' marked' : ''}`,
        x: leftOf(column) + 1,
        y: top,
        width: (widths[column] ?? 0) - 2,
        height: CELL.height,
        rx: 3,
      }),
      ...textAt(text, centreOf(column), textTop, 'middle'),
    ];
    return [
      ...textAt(label, MARGIN, textTop, 'start'),
      ...cells.flatMap((cell, column) => (cell ? drawCell(cell, column) : [])),
      ...(note === undefined ? [] : textAt(note, notesLeft, textTop, 'start')),
    ];
  };

  const elements: string[] = [];
  let top = MARGIN;
  const add = (drawn: readonly string[], height: number): void => {
    elements.push(...drawn);
    top += height + GAP.row;
  };
  for (const [i, panel] of panels.entries()) {
    if (i > 0) top += GAP.panel;
    if (panel.caption !== undefined) add(textAt(panel.caption, MARGIN, top, 'start', true), LINE_HEIGHT);
    if (panel.headings) {
      const [corner = '', ...headings] = panel.headings;
      const drawn = headings.flatMap((heading, column) => textAt(heading, centreOf(column), top, 'middle'));
      add([...textAt(corner, MARGIN, top, 'start'), ...drawn], LINE_HEIGHT);
    }
    for (const row of panel.rows) add(drawRow(row, top), CELL.height);
  }
  const right = Math.max(
    notesLeft + widest(rows.map(({ note }) => note)),
    MARGIN + widest(panels.map(({ caption }) => caption)) * 1.08,
  );
  return svgFile(title, right + MARGIN, top - GAP.row + MARGIN, elements);
}

/** Returns a cell per log entry, labelled and coloured by its term. */
export function logCells(log: readonly { readonly term: number }[]): readonly Cell[] {
  return log.map(({ term }) => ({ text: String(term), fill: term }));
}

/** Returns the headings of `count` log indices. */
export function indexHeadings(count: number): readonly string[] {
  return ['index', ...Array.from({ length: count }, (_, i) => String(i + 1))];
}
