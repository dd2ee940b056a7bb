import { element, fillClass, MARGIN, svgFile, textAt, textHeight, textWidth, LINE_HEIGHT, type Fill } from './svg.ts';

export interface MessageRow {
  readonly kind: 'message';
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly isReply: boolean;
  readonly isLost: boolean;
}

/** A box on a node's line, or across the whole figure if there is no node. */
export interface NoteRow {
  readonly kind: 'note';
  readonly node?: string | undefined;
  readonly text: string;
  readonly fill?: Fill | undefined;
}

export type SequenceRow = MessageRow | NoteRow;

export interface Column {
  readonly node: string;
  readonly heading: string;
}

const COLUMN_WIDTH_MIN = 110;
const BOX_PADDING = { x: 6, y: 3 };
const ROW_GAP = 8;
const ARROW_HEAD = 8;

/** Draws a line per node, with time running downwards. Each message has its own row, so arrows never cross. */
export function sequenceFigure(title: string, columns: readonly Column[], rows: readonly SequenceRow[]): string {
  const { width, xOf } = layOut(columns, rows);
  const elements: string[] = [];
  const headingHeight = Math.max(...columns.map(({ heading }) => textHeight(heading)));
  let top = MARGIN + headingHeight + ROW_GAP;
  for (const [i, row] of rows.entries()) {
    if (row.kind === 'note') {
      const boxWidth = row.node === undefined ? width - 2 * MARGIN : textWidth(row.text) + 2 * BOX_PADDING.x;
      elements.push(...drawNote(row, row.node === undefined ? width / 2 : xOf(row.node), top, boxWidth));
      top += textHeight(row.text) + 2 * BOX_PADDING.y + ROW_GAP;
      continue;
    }
    const [x1, x2] = [xOf(row.from), xOf(row.to)];
    if (!isSameBroadcast(rows[i - 1], row, xOf)) {
      elements.push(...drawLabel(row.text, x1, x2, top));
      top += textHeight(row.text);
    }
    elements.push(...drawArrow(row, x1, x2, top + 3));
    top += 3 + ROW_GAP;
  }
  const lines = columns.flatMap(({ node, heading }) => [
    ...textAt(heading, xOf(node), MARGIN, 'middle', true),
    element('path', { class: 'life', d: `M${xOf(node)} ${MARGIN + headingHeight + 2}V${top}` }),
  ]);
  return svgFile(title, width, top + MARGIN, [...lines, ...elements]);
}

/** Spaces the columns so that each label fits above its arrow, and no box covers a neighbouring line. */
function layOut(
  columns: readonly Column[],
  rows: readonly SequenceRow[],
): { readonly width: number; readonly xOf: (node: string) => number } {
  const indexOf = (node: string): number => columns.findIndex((column) => column.node === node);
  const halfWidths = columns.map(({ node, heading }) => {
    const texts = rows.flatMap((row) => (row.kind === 'note' && row.node === node ? [row.text] : []));
    return Math.max(...[heading, ...texts].map(textWidth)) / 2 + BOX_PADDING.x;
  });
  const positions: number[] = [];
  for (const [i, halfWidth] of halfWidths.entries()) {
    const afterLabels = rows.flatMap((row) => {
      if (row.kind === 'note') return [];
      const ends = [indexOf(row.from), indexOf(row.to)];
      const start = Math.max(...ends) === i ? positions[Math.min(...ends)] : undefined;
      return start === undefined ? [] : [start + textWidth(row.text) + (row.isLost ? 4 : 2) * ARROW_HEAD];
    });
    const gap = Math.max(COLUMN_WIDTH_MIN, Math.max(halfWidth, halfWidths[i - 1] ?? 0) + ROW_GAP);
    const previous = positions.at(-1);
    positions.push(Math.ceil(Math.max(previous === undefined ? MARGIN + halfWidth : previous + gap, ...afterLabels)));
  }
  const bannerWidths = rows.map((row) =>
    row.kind === 'note' && row.node === undefined ? textWidth(row.text) + 2 * (MARGIN + BOX_PADDING.x) : 0,
  );
  const columnsWidth = (positions.at(-1) ?? 0) + (halfWidths.at(-1) ?? 0) + MARGIN;
  const width = Math.max(columnsWidth, ...bannerWidths);
  const offset = Math.round((width - columnsWidth) / 2);
  return { width, xOf: (node) => offset + (positions[indexOf(node)] ?? 0) };
}

/** The arrows of a broadcast share one label if they point the same way. */
function isSameBroadcast(previous: SequenceRow | undefined, row: MessageRow, xOf: (node: string) => number): boolean {
  const pointsRight = ({ from, to }: MessageRow): boolean => xOf(to) > xOf(from);
  return (
    previous?.kind === 'message' &&
    previous.from === row.from &&
    previous.to !== row.to &&
    previous.text === row.text &&
    pointsRight(previous) === pointsRight(row)
  );
}

function drawNote({ text, fill = 'plain' }: NoteRow, x: number, top: number, width: number): readonly string[] {
  const height = textHeight(text) + 2 * BOX_PADDING.y;
  return [
    element('rect', { class: `box ${fillClass(fill)}`, x: x - width / 2, y: top, width, height, rx: 4 }),
    ...textAt(text, x, top + BOX_PADDING.y, 'middle'),
  ];
}

/** Draws a label next to the sender, on a background that hides any line behind it. */
function drawLabel(text: string, fromX: number, toX: number, top: number): readonly string[] {
  const width = textWidth(text);
  const x = fromX + Math.sign(toX - fromX) * (ARROW_HEAD + width / 2);
  return [
    element('rect', { class: 'halo', x: x - width / 2, y: top, width, height: textHeight(text) }),
    ...textAt(text, x, top, 'middle'),
  ];
}

function drawArrow({ isReply, isLost }: MessageRow, fromX: number, toX: number, y: number): readonly string[] {
  const direction = Math.sign(toX - fromX);
  const endX = toX - direction * (isLost ? LINE_HEIGHT : ARROW_HEAD);
  return [
    element('circle', { class: 'head', cx: fromX, cy: y, r: 2.5 }),
    element('path', { class: `arrow${isReply ? ' dashed' : ''}`, d: `M${fromX} ${y}H${endX}` }),
    isLost
      ? element('path', { class: 'lost', d: `M${endX - 5} ${y - 5}l10 10m0 -10l-10 10` })
      : element('path', { class: 'head', d: `M${toX} ${y}L${endX} ${y - 4}v8z` }),
  ];
}
