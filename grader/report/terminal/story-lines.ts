import type { RunEnding, ToldRun } from '../../harness/suite/outcome.ts';
import type { Scene } from '../../harness/telling/story.ts';
import type { Cause } from '../../results/model.ts';
import { causeLines } from './cause-lines.ts';
import { atItsEvent, causeView } from '../views/cause-view.ts';
import { escapeText } from '../../support/escape.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

/** A longer run is told by its end, and by what is around the wrong step. */
const SCENES_MAX = 40;
const LAST_SCENES = 20;
const AROUND = 4;
/** To leave out fewer in a row saves nothing. */
const GAP_MIN = 4;

type Row = Pick<Scene, 'number' | 'at' | 'text' | 'more'>;

export interface StoryOptions extends Pick<ReportOptions, 'width' | 'paint'> {
  /** Tells every effect, write and field. */
  readonly isFull: boolean;
  /** Something failed: of a long run, only what matters for that. */
  readonly isCut: boolean;
  /** The call at fault, where that is known, and the event at which it was made. */
  readonly cause?: Cause | undefined;
  readonly wrong?: Scene | undefined;
  readonly file: string;
}

/** A run event by event, in columns, with the wrong step and the end marked. */
export function storyLines(
  told: ToldRun,
  { width, paint, isFull, isCut, cause, wrong, file }: StoryOptions,
): readonly string[] {
  const { story, ending, lines } = told;
  const rows: readonly Row[] = isFull || !story ? rowsIn(lines) : story;
  const kept = isFull || !story ? new Set(rows) : keptOf(story, wrong, ending, isCut ? SCENES_MAX : Infinity);
  const numberWidth = widest(rows.map(({ number }) => numberText(number)));
  const timeWidth = widest(rows.map(timeText));
  const margin = ' '.repeat(2 + numberWidth + 2 + timeWidth + 2);
  const room = width - margin.length;
  const fault = cause ? atItsEvent(causeView(cause, file)) : undefined;

  const tell = (row: Row): readonly string[] => {
    const isWrong = wrong?.number !== undefined && row.number === wrong.number;
    const isEnd = row === rows.at(-1) && ending !== undefined && breaksAtEnd(ending);
    const head = `${isEnd ? '✗' : isWrong ? '▶' : ' '} ${numberText(row.number).padStart(numberWidth)}  ${timeText(row).padStart(timeWidth)}  `;
    const [first = '', ...rest] = [
      ...hung(row.text, room),
      ...row.more.flatMap((line) => hung(line, room - 2).map((one) => `  ${one}`)),
    ];
    const remarks = [
      ...(isWrong && fault ? causeLines(fault, { width: room, paint }) : []),
      ...(isEnd ? wrap(escapeText(ending.summary), room).map(paint.bad) : []),
    ];
    return [
      isWrong || isEnd ? paint.bad(head) + paint.strong(first) : head + first,
      ...[...rest, ...remarks].map((line) => margin + line),
    ];
  };
  return inStretches(rows, kept).flatMap((stretch) =>
    stretch.length < GAP_MIN || stretch.some((row) => kept.has(row))
      ? stretch.flatMap(tell)
      : [margin + paint.dim(`… ${leftOut(stretch)}`)],
  );
}

/** Otherwise something had not come about by then, and no event is to blame. */
function breaksAtEnd({ isEvent, rule }: RunEnding): boolean {
  return isEvent || rule === undefined;
}

function numberText(number: number | undefined): string {
  return number === undefined ? '' : `#${number}`;
}

function timeText({ at }: Row): string {
  return `${at} ms`;
}

function widest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map(({ length }) => length));
}

/** In as many lines as it takes, the further ones set in. */
function hung(text: string, width: number): readonly string[] {
  const escaped = escapeText(text);
  const [first = ''] = wrap(escaped, width);
  const rest = escaped.slice(first.length).trimStart();
  return [first, ...(rest === '' ? [] : wrap(rest, width - 2).map((line) => `  ${line}`))];
}

/** A line of a transcript: what doesn't fit stands below its text, and not below its time. */
export function transcriptLine(line: string, width: number): readonly string[] {
  const [margin = ''] = /^ *(?:#\d+ +)?(?:\d+ ms {2})?/.exec(line) ?? [];
  return hung(line.slice(margin.length), width - margin.length).map(
    (one, i) => (i === 0 ? margin : ' '.repeat(margin.length)) + one,
  );
}

/** The events of a transcript, as its columns have them. */
function rowsIn(lines: readonly string[]): readonly Row[] {
  const rows: (Row & { readonly more: string[] })[] = [];
  for (const line of lines) {
    const [, number, at, text = ''] = /^ *(?:#(\d+) +)?(\d+) ms {2}(.*)$/s.exec(line) ?? [];
    if (at === undefined) rows.at(-1)?.more.push(line.trim());
    else rows.push({ ...(number !== undefined && { number: Number(number) }), at: Number(at), text, more: [] });
  }
  return rows;
}

/**
 * What is told of a run: whatever changes something, and of a long run the end and what is around the wrong step. Where something never came
 * about, the end is what last touched the servers that lack it.
 */
function keptOf(
  story: readonly Scene[],
  wrong: Scene | undefined,
  ending: RunEnding | undefined,
  most: number,
): ReadonlySet<Row> {
  const eventful = story.filter(({ isQuiet }) => !isQuiet);
  const at = wrong ? story.indexOf(wrong) : -1;
  const always = [...(wrong ? story.slice(Math.max(0, at - AROUND), at + AROUND + 1) : []), ...story.slice(-1)];
  if (eventful.length <= most) return new Set([...eventful, ...always]);
  const lacking = ending && !breaksAtEnd(ending) ? ending.nodes : [];
  const telling =
    lacking.length === 0 ? eventful : eventful.filter(({ nodes }) => nodes.some((node) => lacking.includes(node)));
  return new Set([...telling.slice(-LAST_SCENES), ...always]);
}

/** The list cut wherever those among `some` begin or end. */
function inStretches<T>(rows: readonly T[], some: ReadonlySet<T>): readonly (readonly T[])[] {
  const starts = rows.flatMap((row, i) => (i === 0 || some.has(row) !== some.has(rows[i - 1] as T) ? [i] : []));
  return starts.map((start, n) => rows.slice(start, starts[n + 1]));
}

function leftOut(stretch: readonly (Row & { readonly isQuiet?: true })[]): string {
  const numbers = stretch.flatMap(({ number }) => number ?? []);
  const [first, last] = [numbers[0], numbers.at(-1)];
  const which = first === undefined ? 'more' : first === last ? `event ${first}` : `events ${first} to ${last}`;
  return stretch.every(({ isQuiet }) => isQuiet) ? `${which}: nothing changes` : which;
}
