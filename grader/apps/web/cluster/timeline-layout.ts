import type { Diagram } from '../../../explain/diagram/diagram.ts';
import type { Grid, Point } from './arrow-route.ts';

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
