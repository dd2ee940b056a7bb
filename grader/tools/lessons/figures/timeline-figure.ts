import { element, fillClass, LINE_HEIGHT, MARGIN, svgFile, textAt, textWidth, type Fill } from './svg.ts';

/** Something that takes time, such as a client's operation. */
export interface Interval {
  readonly start: number;
  readonly end: number;
  /** Text above the interval. */
  readonly text: string;
  readonly fill: Fill;
  /** A moment to mark with a dot, and with the text below the axis. */
  readonly point?: number | undefined;
}

/** Rows of intervals above a common time axis. */
export interface Timeline {
  readonly caption: string;
  readonly rows: readonly { readonly label: string; readonly intervals: readonly Interval[] }[];
}

const AXIS_WIDTH = 520;
const BAR = { height: 8, tick: 8, dotRadius: 5 };
const ROW_HEIGHT = 44;
const GAP = { label: 12, timeline: 18 };

/** Draws timelines one below the other. Moments are evenly spaced, so only their order is shown. */
export function timelineFigure(title: string, timelines: readonly Timeline[]): string {
  const labels = timelines.flatMap(({ rows }) => rows.map(({ label }) => label));
  const left = MARGIN + Math.max(...labels.map(textWidth)) + GAP.label;
  const right = left + AXIS_WIDTH;
  const elements: string[] = [];
  let top = MARGIN;
  for (const { caption, rows } of timelines) {
    const moments = rows
      .flatMap(({ intervals }) => intervals.flatMap(({ start, end, point }) => [start, end, point ?? start]))
      .sort((a, b) => a - b);
    const order = [...new Set(moments)];
    const xOf = (moment: number): number => left + (AXIS_WIDTH * (order.indexOf(moment) + 0.5)) / order.length;
    const rowsTop = top + LINE_HEIGHT;
    const axisY = rowsTop + (rows.length + 0.5) * ROW_HEIGHT;

    const drawInterval = ({ start, end, text, fill, point }: Interval, y: number): readonly string[] => [
      element('rect', {
        class: `box ${fillClass(fill)}`,
        x: xOf(start),
        y: y - BAR.height / 2,
        width: xOf(end) - xOf(start),
        height: BAR.height,
      }),
      ...[start, end].map((moment) => line('arrow', xOf(moment), y - BAR.tick, xOf(moment), y + BAR.tick)),
      ...textAt(text, (xOf(start) + xOf(end)) / 2, y - BAR.tick - LINE_HEIGHT, 'middle'),
      ...(point === undefined
        ? []
        : [
            line('life dashed', xOf(point), y, xOf(point), axisY),
            element('circle', { class: 'head', cx: xOf(point), cy: y, r: BAR.dotRadius }),
            ...textAt(text, xOf(point), axisY + 4, 'middle'),
          ]),
    ];

    elements.push(...textAt(caption, MARGIN, top, 'start', true));
    for (const [i, { label, intervals }] of rows.entries()) {
      const y = rowsTop + (i + 0.8) * ROW_HEIGHT;
      elements.push(
        ...textAt(label, MARGIN, y - LINE_HEIGHT / 2, 'start'),
        ...intervals.flatMap((interval) => drawInterval(interval, y)),
      );
    }
    elements.push(
      line('arrow', left, axisY, right, axisY),
      element('path', { class: 'head', d: `M${Math.round(right) + 2} ${axisY}l-9 -4v8z` }),
      ...textAt('time', right - textWidth('time') / 2, axisY + 4, 'middle'),
    );
    top = axisY + 4 + LINE_HEIGHT + GAP.timeline;
  }
  return svgFile(title, right + MARGIN, top - GAP.timeline + MARGIN, elements);
}

function line(style: string, x1: number, y1: number, x2: number, y2: number): string {
  return element('line', { class: style, x1, y1, x2, y2 });
}
