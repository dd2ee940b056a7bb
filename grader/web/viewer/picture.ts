import type { Arrow, Moment } from '../../results/diagram.ts';
import { html, svg } from './elements.ts';
import type { Run, Stretch } from './run.ts';

/** Where things are, in pixels. */
export interface Layout {
  /** Room for times, and for the names of fields below. */
  readonly gutter: number;
  readonly column: number;
  readonly row: number;
  readonly width: number;
}

const DESK = { gutter: 92, columnMin: 104 };
const PHONE = { gutter: 84, columnMin: 80 };
/** Beside a picture that scrolls in a frame of its own. */
export const SCROLLBAR = 16;

/** Fits so many nodes to the width that there is. */
export function layoutIn(room: number, nodes: number, row: number): Layout {
  const { gutter, columnMin } = room < 480 ? PHONE : DESK;
  const column = Math.max(columnMin, Math.floor((room - SCROLLBAR - gutter) / nodes));
  return { gutter, column, row, width: gutter + column * nodes };
}

const DOT = 4.5;
const ERAS = 7;
/** Rows that are drawn beyond what is in sight. */
const MARGIN = 6;
/** Width of an average character of a label. */
const CHARACTER = 6.8;

/** The class that gives something the colour of its era. */
export function eraClass(era: number): string {
  return `era-${era % ERAS}`;
}

/** Draws the rows that are in sight, with everything that passes through them. */
export class Picture {
  readonly element: HTMLElement;
  readonly #lines: SVGSVGElement;
  readonly #labels = html('div');
  readonly #run: Run;
  readonly #layout: Layout;
  #current = 0;
  #past: ReadonlySet<number> = new Set();

  #drawn = { from: Infinity, to: -1 };

  constructor(run: Run, layout: Layout) {
    this.#run = run;
    this.#layout = layout;
    this.#lines = svg('svg', { width: layout.width, height: this.topOf(run.last + 1) + layout.row / 2 });
    this.element = html('div', { 'class': 'picture', 'aria-hidden': 'true', 'style': `width: ${layout.width}px` }, [
      this.#lines,
      this.#labels,
    ]);
  }

  /** Below the call that went wrong, a row says what is correct. */
  topOf(moment: number): number {
    const { fault } = this.#run.diagram;
    return (moment + (fault?.should !== undefined && moment > fault.moment ? 1 : 0)) * this.#layout.row;
  }

  momentAt(y: number): number {
    const row = Math.floor(y / this.#layout.row);
    return this.topOf(row) > y ? row - 1 : row;
  }

  goTo(step: number): void {
    this.#current = step;
    this.#past = this.#run.pastOf(step);
    this.#drawn = { from: Infinity, to: -1 };
  }

  /** Draws these rows and some around them, unless they are there already. */
  draw(first: number, last: number): void {
    if (first >= this.#drawn.from && last <= this.#drawn.to) return;
    const [from, to] = [Math.max(0, first - MARGIN), Math.min(this.#run.last, last + MARGIN)];
    this.#drawn = { from, to: to === this.#run.last ? Infinity : to };
    const { nodes, arrows, moments, partitions } = this.#run.diagram;
    const isSeen = (first: number, last: number): boolean => first <= to && last >= from;
    const rows = moments.slice(from, to + 1).map((moment, i) => [from + i, moment] as const);
    const seen = arrows.filter((arrow) => isSeen(arrow.from, arrow.to ?? arrow.from + 1));
    // What matters now lies on top of what doesn't.
    seen.sort((a, b) => this.#weightOf(a) - this.#weightOf(b));
    this.#lines.replaceChildren(
      ...partitions
        .filter((one) => isSeen(one.from, one.to))
        .flatMap((one) => this.#partition(one.from, one.to, one.groups)),
      this.#currentRow(),
      ...nodes.flatMap((_, node) =>
        this.#run
          .livesOf(node)
          .filter((one) => isSeen(one.from, one.to))
          .flatMap((one) => this.#life(node, one)),
      ),
      ...seen.flatMap((arrow) => this.#arrow(arrow)),
      ...rows.flatMap(([i, moment]) => this.#mark(i, moment)),
    );
    this.#labels.replaceChildren(...rows.flatMap(([i, moment]) => this.#words(i, moment)));
  }

  #x(node: number): number {
    const { gutter, column } = this.#layout;
    return gutter + (node + 0.5) * column;
  }

  #y(moment: number): number {
    return this.topOf(moment) + 0.5 * this.#layout.row;
  }

  /** How a moment stands to the current one. */
  #tense(moment: number): string {
    if (moment === this.#current) return 'now';
    if (moment > this.#current) return 'later';
    return this.#past.has(moment) ? 'past' : 'aside';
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
    const place = { y: this.topOf(from), height: this.topOf(to) - this.topOf(from) };
    if (!groups) return [svg('rect', { class: 'partition', x: gutter, width: width - gutter, ...place })];
    return groups.flatMap((group, node) => {
      if (groups[node - 1] === group) return [];
      const end = groups.findIndex((other, i) => i > node && other !== group);
      const columns = (end < 0 ? groups.length : end) - node;
      return [
        svg('rect', {
          class: `partition group-${group % 3}`,
          x: gutter + node * column + 3,
          width: columns * column - 6,
          ...place,
        }),
      ];
    });
  }

  /** Thick while the node leads, broken while it is down. */
  #life(node: number, { from, to, now }: Stretch): readonly SVGElement[] {
    const place = { x1: this.#x(node), x2: this.#x(node), y1: this.#y(from), y2: this.#y(to) };
    const { standing, condition } = now;
    const isFaulty = this.#run.diagram.nodes[node]?.faulty !== undefined;
    const look = `${condition === 'up' ? (standing?.role ?? 'follows') : condition}${isFaulty ? ' faulty' : ''}`;
    return [svg('line', { class: `life ${look} ${standing ? eraClass(standing.era) : ''}`, ...place })];
  }

  #weightOf({ from, to }: Arrow): number {
    if (from === this.#current || to === this.#current) return 2;
    return this.#isPast(from, to) ? 1 : 0;
  }

  #isPast(from: number, to: number | undefined): boolean {
    return to !== undefined && this.#past.has(from) && this.#past.has(to);
  }

  #arrow({ from, to, sender, receiver, fate }: Arrow): readonly SVGElement[] {
    const [x1, y1, x2] = [this.#x(sender), this.#y(from), this.#x(receiver)];
    const isNow = from === this.#current || to === this.#current;
    if (to === undefined)
      return isNow || fate !== undefined
        ? this.#missing([x1, y1], x2, isNow, fate !== undefined)
        : this.#stub([x1, y1], x2);
    const y2 = this.#y(to);
    const look = isNow ? 'now' : to > this.#current ? 'later' : this.#isPast(from, to) ? 'past' : 'aside';
    const length = Math.hypot(x2 - x1, y2 - y1) || 1;
    const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
    // The head ends at the edge of the dot.
    const [tipX, tipY] = [x2 - dx * (DOT + 1), y2 - dy * (DOT + 1)];
    const corner = (side: number): string => `${tipX - dx * 9 - side * dy * 4},${tipY - dy * 9 + side * dx * 4}`;
    return [
      svg('line', { class: `arrow ${look}`, x1, y1, x2: tipX - dx * 7, y2: tipY - dy * 7 }),
      svg('polygon', { class: `head ${look}`, points: `${tipX},${tipY} ${corner(1)} ${corner(-1)}` }),
    ];
  }

  /** A message that never arrived, as long as nobody asks for it. */
  #stub([x, y]: readonly [number, number], towards: number): readonly SVGElement[] {
    const side = Math.sign(towards - x);
    const share = Math.min(1, 26 / Math.abs(towards - x || 1));
    return [
      svg('line', { class: 'arrow missing', x1: x, y1: y, x2: x + side * 26, y2: y + 4 + share * this.#layout.row }),
    ];
  }

  #missing([x, y]: readonly [number, number], towards: number, isNow: boolean, isLost: boolean): readonly SVGElement[] {
    const [endX, endY] = [towards - Math.sign(towards - x) * 16, y + 0.8 * this.#layout.row];
    return [
      svg('line', { class: `arrow missing${isNow ? ' now' : ''}`, x1: x, y1: y, x2: endX, y2: endY }),
      cross(endX, endY, `${isLost ? 'lost' : 'under-way'}${isNow ? ' now' : ''}`),
    ];
  }

  #isWrong(moment: number): boolean {
    const { ending, fault } = this.#run.diagram;
    return (moment === this.#run.last && ending !== null) || moment === fault?.moment;
  }

  #mark(i: number, { node, mark, writes }: Moment): readonly SVGElement[] {
    if (node === undefined) return [];
    const [x, y] = [this.#x(node), this.#y(i)];
    const look = `${this.#tense(i)}${this.#isWrong(i) ? ' wrong' : ''}`;
    if (mark === 'crash') return [cross(x, y, `crash ${look}`)];
    const isSquare = mark === 'timer' || mark === 'client';
    const shape = isSquare
      ? svg('rect', {
          class: `dot ${look}`,
          x: x - 4,
          y: y - 4,
          width: 8,
          height: 8,
          ...(mark === 'client' && { transform: `rotate(45 ${x} ${y})` }),
        })
      : svg('circle', { class: `dot ${look}${mark === 'restart' ? ' hollow' : ''}`, cx: x, cy: y, r: DOT });
    const ring = this.#isWrong(i) ? [svg('circle', { class: 'ring', cx: x, cy: y, r: 9 })] : [];
    const disk = writes ? [svg('path', { class: `disk ${look}`, d: `M${x - 5} ${y + 8}h10` })] : [];
    return [shape, ...ring, ...disk];
  }

  /** When it was, where that is new, and what happened. */
  #words(i: number, { at, node, label, effect }: Moment): readonly HTMLElement[] {
    const { gutter, row, width } = this.#layout;
    const look = this.#tense(i);
    const words = (kind: string, place: string, content: readonly (string | Node)[]): HTMLElement =>
      html('span', { class: `${kind} ${look}`, style: `top: ${this.#y(i)}px; ${place}` }, content);
    const time =
      this.#run.diagram.moments[i - 1]?.at === at
        ? []
        : [words('time', `right: ${width - gutter + 16}px`, [`${at} ms`])];
    if (node === undefined)
      return [...time, words('remark', `left: ${gutter}px; max-width: ${width - gutter}px`, [label])];
    const x = this.#x(node);
    const isLeft = this.#isLeft(i, node, 24 + (label.length + (effect?.length ?? 0)) * CHARACTER);
    const place = isLeft
      ? `right: ${width - x + 12}px; max-width: ${x - gutter - 12}px`
      : `left: ${x + 12}px; max-width: ${width - x - 14}px`;
    const { fault } = this.#run.diagram;
    const correct =
      i === fault?.moment && fault.should !== undefined
        ? [words('correct', `${place}; margin-top: ${row}px`, [`Correct: ${fault.should}`])]
        : [];
    return [
      ...time,
      words('label', place, [label, ...(effect === undefined ? [] : [html('b', {}, effect)])]),
      ...correct,
    ];
  }

  /** Away from where the message came from, if there is room; else where there is most. */
  #isLeft(i: number, node: number, needed: number): boolean {
    const sender = this.#run.arrivalsAt(i)[0]?.sender ?? node;
    const x = this.#x(node);
    const [left, right] = [x - this.#layout.gutter, this.#layout.width - x];
    if (sender < node && right >= needed) return false;
    if (sender > node && left >= needed) return true;
    return left > right;
  }
}

function cross(x: number, y: number, look: string): SVGElement {
  return svg('path', { class: `cross ${look}`, d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10` });
}
