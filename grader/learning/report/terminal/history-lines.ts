import type { HistoryBar, HistoryDiagram } from '../../../explain/diagram/history-diagram.ts';
import type { Layout, Paint } from './layout/paint.ts';
import { padTo, widthOf, wrap } from './layout/wrap.ts';

const WIDTH_MAX = 100;
/** Minimum number of columns between consecutive endpoints (invocations and returns). */
const STEP = 2;
const GAP = '  ';
/** Minimum width of a bar, excluding its label. */
const FRAME_WIDTH = '├────┤'.length;
/** Number of columns by which an unfinished operation extends past the last endpoint. */
const TAIL = 4;

/**
 * Draws a non-linearizable client history as one bar per operation, followed by its explanation.
 */
export function historyLines(view: HistoryDiagram, { width, paint }: Layout): readonly string[] {
  const limit = Math.min(width, WIDTH_MAX);
  return [
    ...barLines(view, { width: limit, paint }),
    '',
    ...wrap(view.sentence, limit).map(paint.strong),
    ...wrap(view.claim, limit),
  ];
}

/** Uses the first layout that fits: one lane per client, one bar per line, or plain text. */
export function barLines(view: HistoryDiagram, { width, paint }: Layout): readonly string[] {
  return laneLines(view, paint, width) ?? rowLines(view, paint, width) ?? listLines(view, width);
}

/** Draws one lane per client. Returns undefined if that exceeds `limit`. */
function laneLines({ bars, times }: HistoryDiagram, paint: Paint, limit: number): readonly string[] | undefined {
  const columns = columnsOf(bars, times.length);
  const clientWidth = Math.max(...bars.map(({ client }) => widthOf(client)));
  const end = (columns.at(-1) ?? 0) + TAIL;
  if (clientWidth + GAP.length + end > limit) return undefined;
  const lines = axisLines(times, columns, clientWidth);
  for (const client of new Set(bars.map((bar) => bar.client))) {
    const rows = rowsOf(bars.filter((bar) => bar.client === client));
    for (const [i, row] of rows.entries()) {
      let [line, length] = ['', 0];
      for (const bar of row) {
        const from = columns[bar.from] as number;
        const text = barText(bar, (bar.to === null ? end : (columns[bar.to] as number) + 1) - from, true);
        line += ' '.repeat(from - length) + paintBar(bar, text, paint);
        length = from + widthOf(text);
      }
      lines.push(padTo(i === 0 ? client : '', clientWidth) + GAP + line);
    }
  }
  return lines;
}

/** Assigns each endpoint the leftmost column that preserves the order and fits its bar's label. */
function columnsOf(bars: readonly HistoryBar[], count: number): readonly number[] {
  const columns: number[] = [];
  for (let rank = 0; rank < count; rank++) {
    const before = columns.at(-1);
    const free = before === undefined ? 0 : before + STEP;
    const ending = bars.find(({ to }) => to === rank);
    columns.push(
      ending ? Math.max(free, (columns[ending.from] as number) + widthOf(ending.label) + FRAME_WIDTH - 1) : free,
    );
  }
  const open = bars
    .filter(({ to }) => to === null)
    .map(({ from, label }) => (columns[from] as number) + widthOf(label) + FRAME_WIDTH);
  if (columns.length > 0) columns.push(Math.max(columns.at(-1) as number, ...open));
  return columns;
}

/** Packs a client's bars into rows. Only an unfinished operation forces an extra row. */
function rowsOf(bars: readonly HistoryBar[]): readonly (readonly HistoryBar[])[] {
  const rows: HistoryBar[][] = [];
  for (const bar of bars) {
    const row = rows.find((other) => {
      const to = other.at(-1)?.to ?? null;
      return to !== null && to < bar.from;
    });
    if (row) row.push(bar);
    else rows.push([bar]);
  }
  return rows;
}

/** Draws the time axis, omitting labels that would overlap. */
function axisLines(times: readonly string[], columns: readonly number[], clientWidth: number): string[] {
  if (times.every((time) => time === '')) return [];
  let line = '';
  for (const [rank, time] of times.entries()) {
    const column = columns[rank] as number;
    if (time === times[rank - 1] || (line !== '' && column < line.length + 1)) continue;
    line = line.padEnd(column) + time;
  }
  return [padTo('ms', clientWidth) + GAP + line];
}

/** Draws a bar of the given width, optionally with its label inside. */
function barText({ label, to, isWrong }: HistoryBar, width: number, isLabelled: boolean): string {
  const [left, dash, right] = isWrong ? ['┝', '━', '┥'] : ['├', '─', '┤'];
  const inner = width - 2 - (isLabelled ? widthOf(label) : 0);
  const before = isLabelled ? Math.floor(inner / 2) : 0;
  const after = inner - before;
  const tail = to === null ? `${dash.repeat(Math.max(0, after - 2))}╌╌╌` : dash.repeat(after) + right;
  return left + dash.repeat(before) + (isLabelled ? label : '') + tail;
}

function paintBar({ isWrong }: HistoryBar, text: string, paint: Paint): string {
  return isWrong ? paint.bad(text) : text;
}

/** Draws one line per operation: client, label, times and bar. Returns undefined if that exceeds `limit`. */
function rowLines({ bars, times }: HistoryDiagram, paint: Paint, limit: number): readonly string[] | undefined {
  const intervals = bars.map(({ from, to }) => `${times[from] ?? ''}–${to === null ? '' : (times[to] ?? '')} ms`);
  const intervalWidth = times.every((time) => time === '') ? 0 : Math.max(...intervals.map(widthOf)) + GAP.length;
  const labels = Math.max(...bars.map(({ label }) => widthOf(label)));
  const clients = Math.max(...bars.map(({ client }) => widthOf(client)));
  const last = times.length - 1;
  const step = [2, 1].find((one) => clients + labels + intervalWidth + 2 * GAP.length + last * one + 1 + TAIL <= limit);
  if (step === undefined) return undefined;
  return bars.map((bar, i) => {
    const from = bar.from * step;
    const to = bar.to === null ? last * step + TAIL : bar.to * step;
    const when = intervalWidth === 0 ? '' : padTo(intervals[i] as string, intervalWidth);
    const head = padTo(bar.client, clients) + GAP + padTo(bar.label, labels) + GAP + when;
    return head + ' '.repeat(from) + paintBar(bar, barText(bar, to - from + 1, false), paint);
  });
}

/** Lists the operations as plain text. */
function listLines({ bars, times }: HistoryDiagram, limit: number): readonly string[] {
  const when = (rank: number): string => (times[rank] ? `${times[rank]} ms` : `time ${rank + 1}`);
  return bars.flatMap(({ client, label, from, to }) =>
    wrap(`${client} ${label}, from ${when(from)} ${to === null ? 'on' : `to ${when(to)}`}`, limit - GAP.length).map(
      (line, i) => (i === 0 ? line : GAP + line),
    ),
  );
}
