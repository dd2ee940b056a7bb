import { causeLines } from './cause-lines.ts';
import { atItsEvent, type CauseView } from '../views/cause-view.ts';
import { isRun, type FailureView, type Moment } from '../views/failure-view.ts';
import type { ReportOptions } from './paint.ts';
import { labelOf, linesOf, nextLines, slipLines, titleLine } from './task-lines.ts';
import type { NextView } from '../views/next-view.ts';
import type { TaskView, TestView } from '../views/view.ts';
import { cut, firstLines, widthOf } from './wrap.ts';

/** How much room there is, and what is said elsewhere on the same screen. */
export interface Room {
  readonly lines: number;
  /** Commands to go on with stand below it already, as keys. */
  readonly hasKeys?: boolean;
}

/** A terminal of 24 lines has the command above the report, and the prompt below. */
const SCREEN: Room = { lines: 22 };

/** The last events before something broke; without three of them there is no story. */
const EVENTS_MIN = 3;
const EVENTS_MAX = 8;
const SUMMARY_MAX = 3;

const INDENT = '      ';

/**
 * A task's report on one screen: one failure with what led to it, where it goes wrong, and the other failing tests by name. Where nothing has
 * failed, the numbers of tests and points say it all, and what is to be written next.
 */
export function screenLines(
  task: TaskView,
  options: ReportOptions,
  { lines, hasKeys = false }: Room = SCREEN,
): readonly string[] {
  const failing = task.results.filter(({ tone }) => tone === 'bad');
  const shown = toldAmong(failing);
  if (hasNoFailure(task)) return linesOf({ ...task, results: [] }, options);
  if (!shown || task.next === null || task.next.commands.length === 0) return linesOf(task, options);
  const { width, paint } = options;
  const fit = (text: string, indent = INDENT): string => indent + cut(text, width - indent.length);
  const head = [
    titleLine(task, options),
    ...task.typeSlips.slice(0, 1).flatMap((text) => slipLines(text, options)),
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
    ...(others.length > 0 ? [fit(`Also failing: ${listed(others, width - 16)}`, '  ')] : []),
    ...(hasKeys ? [] : nextLines(goingOn(task, task.next, shown.test, others.length), options)),
  ];
  const room = Math.min(EVENTS_MAX, Math.max(EVENTS_MIN, lines - head.length - foot.length));
  return [...head, ...eventLines(shown.failure, width - INDENT.length, room).map((line) => fit(line)), ...foot];
}

function hasNoFailure({ results }: TaskView): boolean {
  return results.length > 0 && results.every(({ tone, status }) => tone === 'good' || status === 'not written yet');
}

export interface Shown {
  readonly test: TestView;
  readonly failure: FailureView;
}

/** The failure that is told: the shortest run, or else the first. */
export function toldAmong(failing: readonly TestView[]): Shown | undefined {
  const told = failing.flatMap((test) => (test.failure ? [{ test, failure: test.failure }] : []));
  const runs = told
    .filter(({ failure }) => isRun(failure))
    .sort((a, b) => a.failure.schedule.length - b.failure.schedule.length);
  return runs[0] ?? told[0];
}

/** A run tells by itself what came about instead of what; a table's row doesn't. */
function factsOf(failure: FailureView): readonly string[] {
  return failure.facts
    .filter(({ label }) => !isRun(failure) || !['During', 'Got', 'Expected', 'At'].includes(label))
    .map(({ label, text }) => `${label}: ${text}`);
}

/** The last events, and how many came before them. */
function eventLines({ schedule, isTimed, circumstances }: FailureView, width: number, room: number): readonly string[] {
  if (schedule.length === 0) return circumstances === '' ? [] : [circumstances];
  const shown = schedule.slice(1 - room);
  const what = circumstances === '' ? 'Events' : circumstances;
  const head = shown.length < schedule.length ? `${what}, the last ${shown.length}:` : `${what}:`;
  return [...(isTimed ? [head] : []), ...momentLines(shown, isTimed ? 10 : 2, width, room - 1)];
}

/** An event and what it changed, in a line; in two where that is too long and there is room, the last ones first. */
function momentLines(moments: readonly Moment[], column: number, width: number, room: number): readonly string[] {
  let left = room - moments.length;
  const told = moments.toReversed().map(({ at, text, changes }) => {
    const event = `${at.padStart(column - 2)}  ${text.trimStart()}`;
    const whole = [event, ...changes].join(' · ');
    if (changes.length === 0 || widthOf(whole) <= width || left-- <= 0) return [whole];
    return [event, `${' '.repeat(column + 2)}${changes.join(' · ')}`];
  });
  return told.reverse().flat();
}

/** A line each, and without what the events show. */
function shortCause(cause: CauseView, options: ReportOptions): readonly string[] {
  return causeLines({ ...atItsEvent(cause), place: cause.fileAndLine || cause.place }, options, (text, width) => [
    cut(text, width),
  ]).map((line) => `  ${line}`);
}

/** Of the commands that help, those that show what had no room here. */
function goingOn({ id }: TaskView, { commands: [hint] }: NextView, { replay }: TestView, others: number): NextView {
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

/** As many names as fit, and the number of the others. */
function listed(names: readonly string[], width: number): string {
  const shown = names.filter((_, i) => i === 0 || widthOf(names.slice(0, i + 1).join('; ')) < width - 12);
  return names.length === shown.length ? shown.join('; ') : `${shown.join('; ')}; ${names.length - shown.length} more`;
}
