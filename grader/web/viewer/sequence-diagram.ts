import type { Arrow, DiagramRow } from '../../results/diagram.ts';
import { routeArrow, routeStub, routeUndelivered, shorten, type Point } from './arrow-route.ts';
import { html, svg } from './elements.ts';
import type { DiagramIndex, Segment } from '../cluster/diagram-index.ts';

/** A diagram's dimensions in pixels. */
export interface Layout {
  /** The width of the left margin, which holds times and field names. */
  readonly gutter: number;
  readonly column: number;
  readonly row: number;
  readonly width: number;
}

const DESKTOP = { gutter: 92, columnMin: 104 };
const PHONE = { gutter: 84, columnMin: 80 };
/** Pixels reserved for the vertical scrollbar. */
export const SCROLLBAR_WIDTH = 16;

/** Fits one column per node into the available width. */
export function computeLayout(availableWidth: number, nodes: number, row: number): Layout {
  const { gutter, columnMin } = availableWidth < 480 ? PHONE : DESKTOP;
  const column = Math.max(columnMin, Math.floor((availableWidth - SCROLLBAR_WIDTH - gutter) / nodes));
  return { gutter, column, row, width: gutter + column * nodes };
}

const DOT_RADIUS = 4.5;
const HEAD = { length: 9, halfWidth: 4 };
const ERA_COLOURS = 7;
/** Extra rows drawn above and below the visible ones. */
const OVERSCAN_ROWS = 6;
/** Width of an average character of a label. */
const CHARACTER_WIDTH = 6.8;

/** Returns the CSS class that colours an era: a term, ballot, view or round, depending on the protocol. */
export function eraClass(era: number): string {
  return `era-${era % ERA_COLOURS}`;
}

/**
 * Renders a run as an SVG sequence diagram, with a column per node and a row per event. Only the rows near the viewport
 * are drawn.
 */
export class SequenceDiagram {
  readonly element: HTMLElement;
  readonly #lines: SVGSVGElement;
  readonly #labels = html('div');
  readonly #run: DiagramIndex;
  readonly #layout: Layout;
  readonly #routes = new Map<Arrow, readonly Point[]>();
  #current = 0;
  #causalPast: ReadonlySet<number> = new Set();

  #drawn = { from: Infinity, to: -1 };

  constructor(run: DiagramIndex, layout: Layout) {
    this.#run = run;
    this.#layout = layout;
    this.#lines = svg('svg', { width: layout.width, height: this.topOf(run.last + 1) + layout.row / 2 });
    this.element = html(
      'div',
      { 'class': 'picture', 'translate': 'no', 'aria-hidden': 'true', 'style': `width: ${layout.width}px` },
      [this.#lines, this.#labels],
    );
  }

  /** A row's y offset, allowing for the extra "Reference:" line below the faulty call. */
  topOf(rowIndex: number): number {
    const { fault } = this.#run.diagram;
    return (rowIndex + (fault?.should !== undefined && rowIndex > fault.moment ? 1 : 0)) * this.#layout.row;
  }

  rowAt(y: number): number {
    const row = Math.floor(y / this.#layout.row);
    return this.topOf(row) > y ? row - 1 : row;
  }

  goTo(step: number): void {
    this.#current = step;
    this.#causalPast = this.#run.causalPastOf(step);
    this.#drawn = { from: Infinity, to: -1 };
  }

  /** Draws these rows plus a margin, unless they are already drawn. */
  draw(first: number, last: number): void {
    if (first >= this.#drawn.from && last <= this.#drawn.to) return;
    const [from, to] = [Math.max(0, first - OVERSCAN_ROWS), Math.min(this.#run.last, last + OVERSCAN_ROWS)];
    this.#drawn = { from, to: to === this.#run.last ? Infinity : to };
    const { nodes, arrows, moments, partitions } = this.#run.diagram;
    const isVisible = (first: number, last: number): boolean => first <= to && last >= from;
    const rows = moments.slice(from, to + 1).map((row, i) => [from + i, row] as const);
    const visibleArrows = arrows.filter((arrow) => isVisible(arrow.from, arrow.to ?? arrow.from + 1));
    // Draw the arrows that are relevant to the current step on top.
    visibleArrows.sort((a, b) => this.#zOrder(a) - this.#zOrder(b));
    this.#lines.replaceChildren(
      ...partitions
        .filter((one) => isVisible(one.from, one.to))
        .flatMap((one) => this.#partition(one.from, one.to, one.groups)),
      this.#currentRow(),
      ...nodes.flatMap((_, node) =>
        this.#run
          .segmentsOf(node, from, to)
          .flatMap((one, i, all) => this.#lifeline(node, one, all[i + 1]?.from ?? to + 1)),
      ),
      ...visibleArrows.flatMap((arrow) => this.#arrow(arrow)),
      ...rows.flatMap(([i, row]) => this.#mark(i, row)),
    );
    this.#labels.replaceChildren(...rows.flatMap(([i, row]) => this.#rowLabels(i, row)));
  }

  #x(node: number): number {
    const { gutter, column } = this.#layout;
    return gutter + (node + 0.5) * column;
  }

  #y(rowIndex: number): number {
    return this.topOf(rowIndex) + 0.5 * this.#layout.row;
  }

  /** A row's CSS class. Earlier rows are `past` if they causally precede the current one, and `aside` otherwise. */
  #rowClass(rowIndex: number): string {
    if (rowIndex === this.#current) return 'now';
    if (rowIndex > this.#current) return 'later';
    return this.#causalPast.has(rowIndex) ? 'past' : 'aside';
  }

  #currentRow(): SVGElement {
    const [y, end] = [this.topOf(this.#current), this.topOf(this.#current + 1)];
    return svg('rect', {
      class: `row${this.#isWrong(this.#current) ? ' wrong' : ''}`,
      x: 0,
      y,
      width: this.#layout.width,
      height: end - y,
    });
  }

  #partition(from: number, to: number, groups: readonly number[] | null): readonly SVGElement[] {
    const { column, gutter, width } = this.#layout;
    const position = { y: this.topOf(from), height: this.topOf(to) - this.topOf(from) };
    if (!groups) return [svg('rect', { class: 'partition', x: gutter, width: width - gutter, ...position })];
    return groups.flatMap((group, node) => {
      if (groups[node - 1] === group) return [];
      const end = groups.findIndex((other, i) => i > node && other !== group);
      const columns = (end < 0 ? groups.length : end) - node;
      return [
        svg('rect', {
          class: `partition group-${group % 3}`,
          x: gutter + node * column + 3,
          width: columns * column - 6,
          ...position,
        }),
      ];
    });
  }

  /** Draws a lifeline segment: thick while the node leads, dashed while it is down. */
  #lifeline(node: number, { from, nodeState }: Segment, to: number): readonly SVGElement[] {
    const position = { x1: this.#x(node), x2: this.#x(node), y1: this.#y(from), y2: this.#y(to) };
    const { eraRole, condition } = nodeState;
    const isFaulty = this.#run.diagram.nodes[node]?.faulty !== undefined;
    const classes = `${condition === 'up' ? (eraRole?.role ?? 'follows') : condition}${isFaulty ? ' faulty' : ''}`;
    return [svg('line', { class: `life ${classes} ${eraRole ? eraClass(eraRole.era) : ''}`, ...position })];
  }

  #zOrder({ from, to }: Arrow): number {
    if (from === this.#current || to === this.#current) return 2;
    return this.#isPast(from, to) ? 1 : 0;
  }

  #isPast(from: number, to: number | undefined): boolean {
    return to !== undefined && this.#causalPast.has(from) && this.#causalPast.has(to);
  }

  #arrow(arrow: Arrow): readonly SVGElement[] {
    const { from, to, fate } = arrow;
    const isNow = from === this.#current || to === this.#current;
    if (to === undefined) {
      const [start, receiverX] = [[this.#x(arrow.sender), this.#y(from)] as const, this.#x(arrow.receiver)];
      // A message in flight is only a stub while its row is not selected.
      if (!isNow && fate === undefined) return [polyline(routeStub(start, receiverX, this.#layout), 'missing')];
      const route = routeUndelivered(start, receiverX, this.#layout);
      const now = isNow ? ' now' : '';
      return [polyline(route, `missing${now}`), cross(...route[1], `${fate ? 'lost' : 'under-way'}${now}`)];
    }
    const classes = isNow ? 'now' : to > this.#current ? 'later' : this.#isPast(from, to) ? 'past' : 'aside';
    // The head ends at the edge of the dot.
    const route = shorten(this.#routeOf(arrow, to), DOT_RADIUS + 1);
    const shaft = shorten(route, HEAD.length - 2);
    return [polyline(shaft, classes), arrowhead(shaft.at(-1) as Point, route.at(-1) as Point, classes)];
  }

  /** Routes a delivered message around the marks of the rows that it passes, including those out of view. */
  #routeOf(arrow: Arrow, to: number): readonly Point[] {
    const known = this.#routes.get(arrow);
    if (known) return known;
    const { from, sender, receiver } = arrow;
    const marks = this.#run.diagram.moments
      .slice(from + 1, to)
      .flatMap(({ node }, i): Point[] => (node === undefined ? [] : [[this.#x(node), this.#y(from + 1 + i)]]));
    const route = routeArrow([this.#x(sender), this.#y(from)], [this.#x(receiver), this.#y(to)], marks, this.#layout);
    this.#routes.set(arrow, route);
    return route;
  }

  #isWrong(rowIndex: number): boolean {
    const { ending, fault } = this.#run.diagram;
    return (rowIndex === this.#run.last && ending !== null) || rowIndex === fault?.moment;
  }

  #mark(i: number, { node, mark, writes }: DiagramRow): readonly SVGElement[] {
    if (node === undefined) return [];
    const [x, y] = [this.#x(node), this.#y(i)];
    const classes = `${this.#rowClass(i)}${this.#isWrong(i) ? ' wrong' : ''}`;
    if (mark === 'crash') return [cross(x, y, `crash ${classes}`)];
    const isSquare = mark === 'timer' || mark === 'client';
    const shape = isSquare
      ? svg('rect', {
          class: `dot ${classes}`,
          x: x - 4,
          y: y - 4,
          width: 8,
          height: 8,
          ...(mark === 'client' && { transform: `rotate(45 ${x} ${y})` }),
        })
      : svg('circle', { class: `dot ${classes}${mark === 'restart' ? ' hollow' : ''}`, cx: x, cy: y, r: DOT_RADIUS });
    const ring = this.#isWrong(i) ? [svg('circle', { class: 'ring', cx: x, cy: y, r: 9 })] : [];
    const disk = writes ? [svg('path', { class: `disk ${classes}`, d: `M${x - 5} ${y + 8}h10` })] : [];
    return [shape, ...ring, ...disk];
  }

  /** Renders a row's label, and its time if that differs from the previous row's. */
  #rowLabels(i: number, { at, node, label, effect }: DiagramRow): readonly HTMLElement[] {
    const { gutter, row, width } = this.#layout;
    const classes = this.#rowClass(i);
    const textSpan = (kind: string, position: string, content: readonly (string | Node)[]): HTMLElement =>
      html('span', { class: `${kind} ${classes}`, style: `top: ${this.#y(i)}px; ${position}` }, content);
    const time =
      this.#run.diagram.moments[i - 1]?.at === at
        ? []
        : [textSpan('time', `right: ${width - gutter + 16}px`, [`${at} ms`])];
    if (node === undefined)
      return [...time, textSpan('remark', `left: ${gutter}px; max-width: ${width - gutter}px`, [label])];
    const x = this.#x(node);
    const isLeft = this.#isLabelLeft(i, node, 24 + (label.length + (effect?.length ?? 0)) * CHARACTER_WIDTH);
    const position = isLeft
      ? `right: ${width - x + 12}px; max-width: ${x - gutter - 12}px`
      : `left: ${x + 12}px; max-width: ${width - x - 14}px`;
    const { fault } = this.#run.diagram;
    const correct =
      i === fault?.moment && fault.should !== undefined
        ? [textSpan('correct', `${position}; margin-top: ${row}px`, [`Reference: ${fault.should}`])]
        : [];
    return [
      ...time,
      textSpan('label', position, [label, ...(effect === undefined ? [] : [html('b', {}, effect)])]),
      ...correct,
    ];
  }

  /** Whether the label goes left of the node. Prefers the side away from the incoming arrow, or else the wider side. */
  #isLabelLeft(i: number, node: number, needed: number): boolean {
    const sender = this.#run.arrivalsAt(i)[0]?.sender ?? node;
    const x = this.#x(node);
    const [left, right] = [x - this.#layout.gutter, this.#layout.width - x];
    if (sender < node && right >= needed) return false;
    if (sender > node && left >= needed) return true;
    return left > right;
  }
}

function polyline(route: readonly Point[], classes: string): SVGElement {
  const points = route.map(([x, y]) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
  return svg('polyline', { class: `arrow ${classes}`, points });
}

function arrowhead([x, y]: Point, [tipX, tipY]: Point, classes: string): SVGElement {
  const length = Math.hypot(tipX - x, tipY - y) || 1;
  const [dx, dy] = [(tipX - x) / length, (tipY - y) / length];
  const corner = (offset: number): string =>
    `${tipX - dx * HEAD.length - dy * offset},${tipY - dy * HEAD.length + dx * offset}`;
  const points = `${tipX},${tipY} ${corner(HEAD.halfWidth)} ${corner(-HEAD.halfWidth)}`;
  return svg('polygon', { class: `head ${classes}`, points });
}

function cross(x: number, y: number, classes: string): SVGElement {
  return svg('path', { class: `cross ${classes}`, d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10` });
}
