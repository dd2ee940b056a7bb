import { escapeText } from '../../../base/text/escape.ts';
import type { RunEnding, RunTranscript } from '../../../explain/run-transcript.ts';
import type { CondensedEvent } from '../../../explain/transcript/condense-trace.ts';
import type { TranscriptEntry } from '../../../explain/transcript/transcript.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { titleOf } from '../../../grading/results/test-title.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import { CODE_NAMES } from '../views/code-names.ts';
import { withoutTriggerEvent, causeView } from '../views/failure/cause-view.ts';
import type { FaultMark } from '../views/failure/fault-place.ts';
import { replayedRuns, linesByEvent, type TranscriptLine } from '../views/failure/transcripts.ts';
import { causeLines } from './failure-lines.ts';
import type { Layout, ReportOptions } from './layout/paint.ts';
import { wrap, wrapHanging } from './layout/wrap.ts';

/** A failing run with more state-changing events than this shows only its end and the context of the faulty step. */
const EVENTS_MAX = 40;
const TAIL_EVENTS = 20;
const CONTEXT_EVENTS = 4;
/** Minimum number of consecutive events worth collapsing into one line. */
const GAP_MIN = 4;

export interface CodeNameOption {
  /** One of `CODE_NAMES`, by default the learner's. */
  readonly codeName?: string | undefined;
}

export interface TranscriptLineOptions extends Layout, CodeNameOption {
  /** Show every effect, write and field. */
  readonly isFull: boolean;
  /** Shorten a long run to the events relevant to its failure. */
  readonly shortensLongRun: boolean;
  readonly mark?: FaultMark | undefined;
}

/** Formats a run event by event, marking the faulty step with ▶ and the violation with ✗. */
export function runTranscriptLines(
  run: RunTranscript,
  { width, paint, isFull, shortensLongRun, mark, codeName }: TranscriptLineOptions,
): readonly string[] {
  const { story, ending } = run;
  const rows = entriesOf(run, isFull);
  if (rows.length === 0)
    return run.lines.flatMap((line) => wrapEscaped(line, width - 2).map((one) => `  ${one}`.trimEnd()));
  const visible =
    isFull || !story ? new Set(rows) : selectEvents(story, mark, ending, shortensLongRun ? EVENTS_MAX : Infinity);
  const numberWidth = widest(rows.map(({ number }) => numberText(number)));
  const timeWidth = widest(rows.map(timeText));
  const margin = ' '.repeat(2 + numberWidth + 2 + timeWidth + 2);
  const availableWidth = width - margin.length;
  const fault = mark?.cause && causeView(withoutTriggerEvent(mark.cause), codeName);

  const formatEvent = (row: TranscriptEntry): readonly string[] => {
    const isFaulty = mark !== undefined && row.number === mark.event;
    const isEnd = row === rows.at(-1) && ending !== undefined && isCausedByLastEvent(ending);
    const head = `${isEnd ? '✗' : isFaulty ? '▶' : ' '} ${numberText(row.number).padStart(numberWidth)}  ${timeText(row).padStart(timeWidth)}  `;
    const [first = '', ...rest] = [
      ...wrapEscaped(row.text, availableWidth),
      ...row.more.flatMap((line) => wrapEscaped(line, availableWidth - 2).map((one) => `  ${one}`)),
    ];
    const remarks = [
      ...(isFaulty && fault ? causeLines(fault, { width: availableWidth, paint }) : []),
      ...(isEnd ? wrap(escapeText(ending.summary), availableWidth).map(paint.bad) : []),
    ];
    return [
      isFaulty || isEnd ? paint.bad(head) + paint.strong(first) : head + first,
      ...[...rest, ...remarks].map((line) => margin + line),
    ];
  };
  return groupByMembership(rows, visible).flatMap((group) =>
    group.length < GAP_MIN || group.some((row) => visible.has(row))
      ? group.flatMap(formatEvent)
      : [margin + paint.dim(`… ${describeOmitted(group)}`)],
  );
}

/** Returns the symbol that `runTranscriptLines` prints beside the faulty event: ✗ if it is also the violation. */
export function markerOf(run: RunTranscript, { event }: FaultMark, isFull: boolean): string {
  return run.ending && isCausedByLastEvent(run.ending) && entriesOf(run, isFull).at(-1)?.number === event ? '✗' : '▶';
}

function entriesOf({ story, entries = [] }: RunTranscript, isFull: boolean): readonly TranscriptEntry[] {
  return isFull || !story ? entries : story;
}

/** False for a liveness failure. */
function isCausedByLastEvent({ isEvent, rule }: RunEnding): boolean {
  return isEvent || rule === undefined;
}

function numberText(number: number | undefined): string {
  return number === undefined ? '' : `#${number}`;
}

function timeText({ at }: TranscriptEntry): string {
  return `${at} ms`;
}

function widest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map(({ length }) => length));
}

/** Escapes text and wraps it with a hanging indent. */
function wrapEscaped(text: string, width: number): readonly string[] {
  return wrapHanging(escapeText(text), width, '  ');
}

/**
 * Selects the events to show: those that change state, the last one, and those around the faulty step. Above
 * `maxEvents`, only the latest state changes remain; for a liveness failure, those of the stuck server. The
 * last deliveries to that server are always shown, even if they changed nothing.
 */
function selectEvents(
  events: readonly CondensedEvent[],
  mark: FaultMark | undefined,
  ending: RunEnding | undefined,
  maxEvents: number,
): ReadonlySet<TranscriptEntry> {
  const eventful = events.filter(({ isQuiet }) => !isQuiet);
  const at = mark ? events.findIndex(({ number }) => number === mark.event) : -1;
  const stall = ending?.stall;
  const deliveries = [...(stall?.evidence ?? []), ...(stall?.lastDeliveries ?? [])];
  const always = [
    ...events.filter(({ number }) => number !== undefined && deliveries.includes(number)),
    ...(at >= 0 ? events.slice(Math.max(0, at - CONTEXT_EVENTS), at + CONTEXT_EVENTS + 1) : []),
    ...events.slice(-1),
  ];
  if (eventful.length <= maxEvents) return new Set([...eventful, ...always]);
  const stuckNodes = ending && !isCausedByLastEvent(ending) ? [...ending.nodes, ...(stall ? [stall.node] : [])] : [];
  const relevant =
    stuckNodes.length === 0
      ? eventful
      : eventful.filter(({ nodes }) => nodes.some((node) => stuckNodes.includes(node)));
  return new Set([...relevant.slice(-TAIL_EVENTS), ...always]);
}

/** Splits `rows` into consecutive groups that are entirely inside or outside `selected`. */
function groupByMembership<T>(rows: readonly T[], selected: ReadonlySet<T>): readonly (readonly T[])[] {
  const starts = rows.flatMap((row, i) => (i === 0 || selected.has(row) !== selected.has(rows[i - 1] as T) ? [i] : []));
  return starts.map((start, n) => rows.slice(start, starts[n + 1]));
}

function describeOmitted(group: readonly (TranscriptEntry & Pick<CondensedEvent, 'isQuiet' | 'changed'>)[]): string {
  const numbers = group.flatMap(({ number }) => number ?? []);
  const [first, last] = [numbers[0], numbers.at(-1)];
  const which = first === undefined ? 'more' : first === last ? `event ${first}` : `events ${first} to ${last}`;
  return group.every(({ isQuiet, changed = [] }) => isQuiet && changed.length === 0)
    ? `${which}: nothing changes`
    : which;
}

/** Number of lines shown from the point where two runs diverge. */
const LINES_SHOWN = 12;
const INDENT = '  ';

/**
 * Shows where each of the submission's runs diverges from the reference solution's run with the same seed. `own` is
 * the submission's transcript, and `own.during` names its scenario.
 */
export function divergenceLines(
  task: TaskResult,
  reference: TaskResult,
  { paint, width, codeName = CODE_NAMES.learner }: ReportOptions & CodeNameOption,
): readonly string[] {
  return replayedRuns(task, reference).flatMap(({ test, own, reference: referenceRun }, i) => {
    const during = escapeText(`${own.during}${own.seed === undefined ? '' : `, seed ${own.seed}`}`);
    const head = [
      ...(i > 0 ? [''] : []),
      ...wrap(escapeText(titleOf(test)), width).map(paint.strong),
      ...wrap(during, width - INDENT.length).map((line) => INDENT + line),
    ];
    if (!referenceRun) return [...head, `${INDENT}The reference solution has no such run.`];
    const [actual, expected] = [linesByEvent(own), linesByEvent(referenceRun)];
    const from = (actual.length > expected.length ? actual : expected).findIndex(
      (_, n) => !isEqual(actual[n], expected[n]),
    );
    if (from < 0) return [...head, `${INDENT}${paint.good(`${codeName} does the same as the reference solution.`)}`];
    const excerpt = (events: readonly (readonly TranscriptLine[])[]): readonly string[] => {
      const rest = events
        .slice(from)
        .flat()
        .slice(0, LINES_SHOWN)
        .flatMap((line) => wrapLine(line, width));
      return rest.length > 0 ? rest : [`${INDENT}(the run is over)`];
    };
    return [
      ...head,
      `${INDENT}The runs are identical up to this point. Then ${paint.bad(codeName.toLowerCase())}:`,
      ...excerpt(actual),
      `${INDENT}and ${paint.good('the reference')}:`,
      ...excerpt(expected),
    ];
  });
}

function wrapLine({ margin, text }: TranscriptLine, width: number): readonly string[] {
  const head = INDENT + margin;
  return wrapEscaped(text, width - head.length).map((one, i) => (i === 0 ? head : ' '.repeat(head.length)) + one);
}
