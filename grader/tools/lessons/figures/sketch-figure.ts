import { element, fillClass, svgFile, textAt, textHeight, textWidth, type Fill } from './svg.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

/** A box around a point. By default, it is as large as its text needs. */
export interface Box extends Point, Partial<Size> {
  readonly text: string;
  readonly fill?: Fill;
}

interface ArrowStyle {
  /** How far the arrow's middle lies to the left of a straight arrow's, looking along it. */
  readonly bend?: number;
  readonly isDashed?: boolean;
  /** Ends the arrow with a red cross. */
  readonly isLost?: boolean;
}

/** SVG elements, one per line. */
export type Shape = string;

const PADDING = 8;
const ARROW = { gap: 3, head: 8 };

/** Draws shapes that the caller has placed, as on a whiteboard. Later shapes cover earlier ones. */
export function sketchFigure(title: string, { width, height }: Size, shapes: readonly Shape[]): string {
  return svgFile(title, width, height, shapes);
}

/** Draws text, centred on a point. */
export function label(text: string, { x, y }: Point, { isStrong = false } = {}): Shape {
  return textAt(text, x, y - textHeight(text) / 2, 'middle', isStrong).join('\n');
}

export function box(shape: Box): Shape {
  const { text, fill = 'plain' } = shape;
  return `${element('rect', { class: `box ${fillClass(fill)}`, ...boundsOf(shape), rx: 5 })}\n${label(text, shape)}`;
}

/** Draws an outline around a group of shapes. It has no fill, so frames may overlap. */
export function frame(area: Point & Size, { isDashed = false } = {}): Shape {
  return element('rect', { class: strokeClass(isDashed), ...boundsOf({ text: '', ...area }), rx: 14 });
}

/** Draws a faint line, or a red dashed one for a cut in the network. */
export function line(from: Point, to: Point, { isCut = false } = {}): Shape {
  return element('path', { class: isCut ? 'lost dashed' : 'life', d: `M${format(from)}L${format(to)}` });
}

/** Draws an arrow. At a box, it starts or ends just outside the border. */
export function arrow(from: Point | Box, to: Point | Box, style: ArrowStyle = {}): Shape {
  const { bend = 0, isDashed = false, isLost = false } = style;
  // A quadratic curve goes halfway to its control point.
  const control = move(from, to, distance(from, to) / 2, 2 * bend);
  const [start, tip] = [edgeOf(from, control), edgeOf(to, control)];
  const end = isLost ? tip : move(tip, control, ARROW.head);
  const head = [tip, ...[1, -1].map((side) => move(tip, control, ARROW.head, (side * ARROW.head) / 2))];
  const curve = bend === 0 ? 'L' : `Q${format(control)} `;
  return [
    element('path', { class: strokeClass(isDashed), d: `M${format(start)}${curve}${format(end)}` }),
    isLost
      ? element('path', { class: 'lost', d: `M${format(tip)}m-5 -5l10 10m0 -10l-10 10` })
      : element('path', { class: 'head', d: `M${head.map(format).join('L')}z` }),
  ].join('\n');
}

function strokeClass(isDashed: boolean): string {
  return isDashed ? 'arrow dashed' : 'arrow';
}

/** Returns a box's top left corner and its size. */
function boundsOf(shape: Box): Point & Size {
  const { x, y, text, width = textWidth(text) + 2 * PADDING, height = textHeight(text) + 2 * PADDING } = shape;
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** Returns where the line from a box's centre to `target` leaves the box. A point is its own edge. */
function edgeOf(shape: Point | Box, target: Point): Point {
  if (!('text' in shape)) return shape;
  const { width, height } = boundsOf(shape);
  const share = Math.min(width / Math.abs(target.x - shape.x), height / Math.abs(target.y - shape.y)) / 2;
  return move(shape, target, share * distance(shape, target) + ARROW.gap);
}

/** Returns the point that lies `forward` pixels from `start` towards `target`, and `left` pixels to the left. */
function move(start: Point, target: Point, forward: number, left = 0): Point {
  const length = distance(start, target);
  const [dx, dy] = [(target.x - start.x) / length, (target.y - start.y) / length];
  return { x: start.x + forward * dx + left * dy, y: start.y + forward * dy - left * dx };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function format({ x, y }: Point): string {
  return [x, y].map((value) => Math.round(value * 10) / 10).join(' ');
}
