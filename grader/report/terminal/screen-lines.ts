import { causeLines } from './cause-lines.ts';
import { withoutTriggerEvent, type CauseView } from '../views/cause-view.ts';
import { isRun, type FailureView, type ScheduleEventView } from '../views/failure-view.ts';
import type { ReportOptions } from './paint.ts';
import { labelOf, taskViewLines, nextLines, typeErrorLines, titleLine } from './task-lines.ts';
import type { NextView } from '../views/next-view.ts';
import type { TaskView, TestView } from '../views/view.ts';
import { cut, firstLines, widthOf } from './wrap.ts';

/** The space available for a one-screen report. */
export interface ScreenSpace {
  readonly lines: number;
  /** Whether watch mode shows key bindings below, which replace the follow-up commands. */
  readonly hasKeys?: boolean;
}

/** A 24-line terminal, minus the command line and the next prompt. */
const SCREEN: ScreenSpace = { lines: 22 };

/** Bounds on the lines spent on the events before a failure. Fewer than three explain nothing. */
const EVENTS_MIN = 3;
const EVENTS_MAX = 8;
const SUMMARY_MAX = 3;

const INDENT = '      ';

/**
 * Formats a task's report to fit one screen: one failure with its last events, the function at fault, and the names of
 * other failing tests. If nothing failed, shows only the totals and the next function to write.
 */
export function screenLines(
  task: TaskView,
  options: ReportOptions,
  { lines, hasKeys = false }: ScreenSpace = SCREEN,
): readonly string[] {
  const failing = task.results.filter(({ tone }) => tone === 'bad');
  const shown = pickFeaturedFailure(failing);
  if (hasNoFailure(task)) return taskViewLines({ ...task, results: [] }, options);
  if (!shown || task.next === null || task.next.commands.length === 0) return taskViewLines(task, options);
  const { width, paint } = options;
  const fit = (text: string, indent = INDENT): string => indent + cut(text, width - indent.length);
  const head = [
    titleLine(task, options),
    // The first TypeScript error, if any.
    ...task.typeSlips.slice(0, 1).flatMap((text) => typeErrorLines(text, options)),
    `  ${paint.bad(shown.test.mark)} ${cut(labelOf(shown.test), width - 4)}`,
    ...firstLines(shown.failure.summary, width - INDENT.length, SUMMARY_MAX).map((line) => INDENT + line),
    ...factsOf(shown.failure).flatMap((fact) =>
      firstLines(fact, width - INDENT.length, 2).map((line) => INDENT + line),
    ),
  ];
  const others = failing.filter((test) => test !== shown.test).map(labelOf);
  const foot = [
    ...(task.cause ? ['', ...shortCause(task.cause, options)] : []),
    ...task.diagnoses
      .slice(0, 1)
      .flatMap(({ lead, title }) =>
        firstLines(`${lead}: ${title}`, width - 2, 2).map((line) => `  ${paint.strong(line)}`),
      ),
    ...(others.length > 0 ? [fit(`Also failing: ${joinWithinWidth(others, width - 16)}`, '  ')] : []),
    ...(hasKeys ? [] : nextLines(followUpCommands(task, task.next, shown.test, others.length), options)),
  ];
  const maxLines = Math.min(EVENTS_MAX, Math.max(EVENTS_MIN, lines - head.length - foot.length));
  return [...head, ...eventLines(shown.failure, width - INDENT.length, maxLines).map((line) => fit(line)), ...foot];
}

function hasNoFailure({ results }: TaskView): boolean {
  return results.length > 0 && results.every(({ tone, status }) => tone === 'good' || status === 'not written yet');
}

export interface FeaturedFailure {
  readonly test: TestView;
  readonly failure: FailureView;
}

/** Picks the failure to show in detail: the shortest cluster run, or else the first failure. */
export function pickFeaturedFailure(failing: readonly TestView[]): FeaturedFailure | undefined {
  const items = failing.flatMap((test) => (test.failure ? [{ test, failure: test.failure }] : []));
  const runs = items
    .filter(({ failure }) => isRun(failure))
    .sort((a, b) => a.failure.schedule.length - b.failure.schedule.length);
  return runs[0] ?? items[0];
}

/** Formats a failure's facts. For a cluster run, omits those that its events already convey. */
function factsOf(failure: FailureView): readonly string[] {
  return failure.facts
    .filter(({ label }) => !isRun(failure) || !['During', 'Got', 'Expected', 'At'].includes(label))
    .map(({ label, text }) => `${label}: ${text}`);
}

/** Formats the last events of the schedule within `maxLines` lines. */
function eventLines(
  { schedule, isTimed, circumstances }: FailureView,
  width: number,
  maxLines: number,
): readonly string[] {
  if (schedule.length === 0) return circumstances === '' ? [] : [circumstances];
  const shown = schedule.slice(1 - maxLines);
  const heading = circumstances === '' ? 'Events' : circumstances;
  const head = shown.length < schedule.length ? `${heading}, the last ${shown.length}:` : `${heading}:`;
  return [...(isTimed ? [head] : []), ...compactEventLines(shown, isTimed ? 10 : 2, width, maxLines - 1)];
}

/** Formats each event and its changes on one line. Long ones get a second line while space remains, latest first. */
function compactEventLines(
  events: readonly ScheduleEventView[],
  column: number,
  width: number,
  maxLines: number,
): readonly string[] {
  let spareLines = maxLines - events.length;
  const items = events.toReversed().map(({ at, text, changes }) => {
    const event = `${at.padStart(column - 2)}  ${text.trimStart()}`;
    const whole = [event, ...changes].join(' · ');
    if (changes.length === 0 || widthOf(whole) <= width || spareLines-- <= 0) return [whole];
    return [event, `${' '.repeat(column + 2)}${changes.join(' · ')}`];
  });
  return items.reverse().flat();
}

/** Formats the cause with one line per fact, omitting the triggering event. */
function shortCause(cause: CauseView, options: ReportOptions): readonly string[] {
  return causeLines(
    { ...withoutTriggerEvent(cause), place: cause.fileAndLine || cause.place },
    options,
    (text, width) => [cut(text, width)],
  ).map((line) => `  ${line}`);
}

/** Returns the hint command and the commands that show the omitted details. */
function followUpCommands(
  { id }: TaskView,
  { commands: [hint] }: NextView,
  { replay }: TestView,
  others: number,
): NextView {
  const details = {
    command: `npx grade ${id} --details`,
    does: others > 0 ? `all ${others + 1} failing tests in full` : 'all that is known of it',
  };
  const again = { command: replay.replace(/ --test .*$/, ''), does: 'this run, event by event' };
  return {
    sentence: '',
    commands: [
      ...(hint ? [hint] : []),
      ...(replay === '' ? [] : [again]),
      ...(others > 0 || replay === '' ? [details] : []),
    ],
  };
}

/** Joins as many names as fit and appends a count of the rest. */
function joinWithinWidth(names: readonly string[], width: number): string {
  const shown = names.filter((_, i) => i === 0 || widthOf(names.slice(0, i + 1).join('; ')) < width - 12);
  return names.length === shown.length ? shown.join('; ') : `${shown.join('; ')}; ${names.length - shown.length} more`;
}
