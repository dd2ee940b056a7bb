import type { Diagram } from '../../../explain/diagram/diagram.ts';

const COLUMN = { min: 32, max: 64 };
/** The text's least width, and the widths from which it has room for times and fits on one line. */
const TEXT_WIDTH = { min: 150, withTimes: 220, oneLine: 350 };
const ROW_HEIGHT = { oneLine: 21, twoLines: 36 };
/** The lifelines take this share of the width, if their limits allow it. */
const LIFELINES_SHARE = 0.25;

/** The rows from `first` to `last`, inclusive. */
export interface RowRange {
  readonly first: number;
  readonly last: number;
}

/** Places the timeline's lifelines and rows, in pixels. The lifelines are on the left, and the text is on their right. */
export class TimelineLayout implements Grid {
  readonly column: number;
  readonly row: number;
  readonly lifelinesWidth: number;
  /** If less is available, the timeline scrolls sideways. */
  readonly minWidth: number;
  readonly hasTimes: boolean;
  readonly hasTwoLines: boolean;
  /** The row of the faulty call, if it has twice the height to say what the reference does. */
  readonly tallRow: number;

  constructor({ nodes, fault }: Pick<Diagram, 'nodes' | 'fault'>, width: number) {
    this.column = Math.max(COLUMN.min, Math.min(COLUMN.max, Math.floor((width * LIFELINES_SHARE) / nodes.length)));
    this.lifelinesWidth = this.column * nodes.length;
    this.minWidth = this.lifelinesWidth + TEXT_WIDTH.min;
    this.hasTimes = width - this.lifelinesWidth >= TEXT_WIDTH.withTimes;
    this.hasTwoLines = width - this.lifelinesWidth < TEXT_WIDTH.oneLine;
    this.row = this.hasTwoLines ? ROW_HEIGHT.twoLines : ROW_HEIGHT.oneLine;
    this.tallRow = fault?.should === undefined ? Infinity : fault.row;
  }

  topOf(row: number): number {
    return (row > this.tallRow ? row + 1 : row) * this.row;
  }

  rowAt(y: number): number {
    const row = Math.floor(y / this.row);
    return row > this.tallRow ? row - 1 : row;
  }

  /** Returns the centre of a node's mark in a row. */
  pointOf(node: number, row: number): Point {
    return [(node + 0.5) * this.column, this.topOf(row) + this.row / 2];
  }
}

export type Point = readonly [x: number, y: number];

/** The distances between columns and between rows, in pixels. Routes need at least 32 and 24. */
export interface Grid {
  readonly column: number;
  readonly row: number;
}

/** The least distance from an arrow to the centre of another row's mark. The largest mark has a radius of 8. */
export const CLEARANCE = 9;

/**
 * How far a curve's control point moves from the middle of the arrow towards a corner of its bounding box. Negative
 * values bend downwards.
 */
const BENDS = [-0.6, 0.6, -0.8, 0.8, -1, 1];
const CURVE_SEGMENTS = 24;
/** An arrow that passes more marks takes the detour at once. */
const MARKS_AVOIDED_MAX = 40;
/** A detour stays this far from the lifelines on both sides. */
const DETOUR_INSET = 14;
/** How far a detour's first and last legs descend. */
const DETOUR_DROP = 6;
const CORNER_RADIUS = 10;
const STUB_LENGTH = 18;

/**
 * Returns an arrow's polyline. It avoids `marks`, the marks of the other rows, because an arrow through a mark looks
 * like a relayed message. The route is straight if possible, else a curve, else a detour between two lifelines.
 */
export function routeArrow(from: Point, to: Point, marks: readonly Point[], grid: Grid): readonly Point[] {
  if (marks.length > MARKS_AVOIDED_MAX) return detour(from, to, grid);
  const isClear = (route: readonly Point[]): boolean => marks.every((mark) => !isNear(route, mark));
  if (isClear([from, to])) return [from, to];
  const middle = between(from, to, 0.5);
  for (const bend of BENDS) {
    const corner: Point = bend > 0 ? [to[0], from[1]] : [from[0], to[1]];
    const route = curve(from, between(middle, corner, Math.abs(bend)), to);
    if (isClear(route)) return route;
  }
  return detour(from, to, grid);
}

/**
 * Returns the line of a lost message. It ends beside the receiver's lifeline, in the row of the loss. If that is the row
 * that sent it, it descends too little to reach the next row's mark.
 */
export function routeLost(from: Point, [receiverX, lostY]: Point): readonly Point[] {
  const [x, y] = from;
  const corner: Point = [receiverX - (Math.sign(receiverX - x) || -1) * DETOUR_INSET, y + DETOUR_DROP];
  const end: Point = [corner[0], lostY];
  return lostY === y ? [from, corner] : [from, ...roundCorner(from, corner, end), end];
}

/** Returns a short line that points towards the receiver of a message in flight. */
export function routeStub([x, y]: Point, receiverX: number, { column, row }: Grid): readonly [Point, Point] {
  const drop = 2 + ((row / 2) * STUB_LENGTH) / Math.max(column, Math.abs(receiverX - x));
  return [
    [x, y],
    [x + (Math.sign(receiverX - x) || 1) * STUB_LENGTH, y + drop],
  ];
}

/** Removes the last `length` pixels of a route, to leave room for the arrowhead. */
export function shorten(route: readonly Point[], length: number): readonly Point[] {
  const [before, end] = [route.at(-2), route.at(-1)];
  if (!before || !end) return route;
  const last = distance(before, end);
  const rest = route.slice(0, -1);
  return last > length ? [...rest, between(end, before, length / last)] : shorten(rest, length - last);
}

/**
 * Runs along the sender's row, down the gap next to the receiver's lifeline, and along the receiver's row. This route
 * is always clear, because each row has only one mark and the gaps have none.
 */
function detour(from: Point, to: Point, { column }: Grid): readonly Point[] {
  const side = Math.sign(to[0] - from[0]);
  const [topX, bottomX] =
    side === 0
      ? [to[0] + DETOUR_INSET, to[0] + DETOUR_INSET]
      : [to[0] - side * (column - DETOUR_INSET), to[0] - side * DETOUR_INSET];
  const top: Point = [topX, from[1] + DETOUR_DROP];
  const bottom: Point = [bottomX, to[1] - DETOUR_DROP];
  return [from, ...roundCorner(from, top, bottom), ...roundCorner(top, bottom, to), to];
}

function roundCorner(before: Point, corner: Point, after: Point): readonly Point[] {
  const towards = (point: Point): Point =>
    between(corner, point, Math.min(0.5, CORNER_RADIUS / distance(corner, point)));
  return curve(towards(before), corner, towards(after));
}

/** Samples a quadratic Bézier curve. */
function curve(from: Point, control: Point, to: Point): readonly Point[] {
  return Array.from({ length: CURVE_SEGMENTS + 1 }, (_, i) => {
    const t = i / CURVE_SEGMENTS;
    return between(between(from, control, t), between(control, to, t), t);
  });
}

function isNear(route: readonly Point[], mark: Point): boolean {
  return route.some((end, i) => {
    const start = route[i - 1] ?? end;
    const [dx, dy] = [end[0] - start[0], end[1] - start[1]];
    const t = ((mark[0] - start[0]) * dx + (mark[1] - start[1]) * dy) / (dx * dx + dy * dy || 1);
    return distance(mark, between(start, end, Math.max(0, Math.min(1, t)))) < CLEARANCE;
  });
}

function between(a: Point, b: Point, t: number): Point {
  return [a[0] + (b[0] - a[0]) * t, a[1] + (b[1] - a[1]) * t];
}

function distance(a: Point, b: Point): number {
  return Math.hypot(b[0] - a[0], b[1] - a[1]);
}
