import { basename } from 'node:path';
import type { SourceLocation } from '../../harness/cluster/code-error.ts';
import type { HistoryDiagram } from '../../harness/diagram/history-diagram.ts';
import type { RunPicture } from '../../harness/diagram/picture.ts';
import { ValueNames } from '../../harness/diagram/value-names.ts';
import type { CodeFrame, ExampleLine, Failure } from '../../harness/suite/outcome.ts';
import { counterexampleOf, type FailedTestResult } from '../../results/counterexample.ts';
import { FUZZ_TEST } from '../../results/fuzz-test.ts';
import type { TaskResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import { escapeDeep } from '../diagram/escape-deep.ts';
import { plain } from '../terminal/paint.ts';
import { pictureLines } from '../terminal/picture-lines.ts';
import { describeMissingAction } from './cause-view.ts';
import { describeDifference } from './difference.ts';
import { describeCulprits, formatSourceLocation } from './failure-view.ts';
import { frameView, type FrameView } from './frame-view.ts';
import { historyView } from './history-view.ts';
import { terminalPointers, type PointersFor } from './pointers.ts';
import { readableText } from './readable-text.ts';
import { titleOf } from '../../results/test-title.ts';

/** The one failure that a report explains. Every field describes the same table row or cluster run. */
export interface CounterexampleView {
  /** The test's index in its task. */
  readonly testIndex: number;
  /** Whether it is a table row, as opposed to a cluster run. */
  readonly isExample: boolean;
  /** Whether `steps` are a run's key events. Otherwise they are a row's calls or a transcript. */
  readonly isStory: boolean;
  /** What went wrong in a run, or the rule that a row violates. */
  readonly headline: string;
  /** The row's name, or the run's test, size and seed. */
  readonly setting: string;
  /** A row's state and calls, or a run's key events. */
  readonly steps: readonly StepView[];
  /** The violated rule, if the headline says what happened instead. Otherwise empty. */
  readonly rule: string;
  /** The nodes at the end of a run, or else the operations of a history that is not linearizable. */
  readonly picture: RunPicture | null;
  readonly history: HistoryDiagram | null;
  /** Either of those as text, for pages. */
  readonly pictureLines: readonly string[];
  readonly facts: readonly { readonly label: string; readonly text: string }[];
  /** The action that the faulty function omits, as a clause, or empty. */
  readonly missing: string;
  /** The faulty code. It has no rows if only the function or an error's position is known. */
  readonly frame: FrameView | null;
  /** The index of the most likely line among the frame's marked rows. */
  readonly bestMark: number;
}

export interface StepView {
  /** The number of the event or call, such as `#9` or `7.`, or empty. */
  readonly number: string;
  readonly text: string;
  readonly details: readonly string[];
  readonly isFaulty: boolean;
  /** Whether the values on the most likely line come from this call. */
  readonly isCited: boolean;
}

/** Fits the result pane of the site. */
const PAGE_COLUMNS = 64;
/** More output is left to the detailed report. */
const OUTPUT_LINES_MAX = 8;
/** An input with more lines than this, such as a whole recorded run, is shown by its start and end. */
const INPUT_LINES = { max: 30, start: 4, end: 10 } as const;

export function counterexampleView(
  result: TaskResult,
  root: string,
  pointersFor: PointersFor = terminalPointers,
): CounterexampleView | null {
  const test = counterexampleOf(result);
  if (!test) return null;
  const { failure } = test;
  const marks = failure.frame?.marks ?? [];
  const { omittedLines } = pointersFor(result.task, test.suite);
  const { rename } = new ValueNames([], failure.valueNames);
  const history = failure.history ? historyView(failure.history) : null;
  const picture = !history && failure.picture ? escapeDeep(failure.picture) : null;
  return {
    testIndex: result.tests.indexOf(test),
    isExample: failure.rows !== undefined,
    isStory: failure.keyEvents !== undefined,
    headline: escapeText(rename(readableText(headlineOf(test)))),
    setting: escapeText(readableText(settingOf(test))),
    steps: stepsOf(failure, omittedLines),
    rule: isWrongRow(test) ? '' : escapeText(citationOf(test) ?? ''),
    picture,
    history,
    pictureLines: pictureLines({ picture, history }, { width: PAGE_COLUMNS, paint: plain }),
    facts: factsOf(test, omittedLines).map(({ label, text }) => ({
      label,
      text: label === 'printed' ? text : rename(text),
    })),
    missing: escapeText((result.cause && describeMissingAction(result.cause)) ?? ''),
    frame: failure.frame
      ? frameView(withKnownCalls(withNames(failure.frame, rename), failure), failure, result.file)
      : locationOnly(result, failure, root),
    bestMark: marks.filter(({ line }) => line < (marks[0]?.line ?? 0)).length,
  };
}

function withNames(frame: CodeFrame, rename: (text: string) => string): CodeFrame {
  return { ...frame, marks: frame.marks.map((mark) => ({ ...mark, notes: mark.notes.map(rename) })) };
}

/** Removes the marks' call numbers if the example describes its calls in words, because the reader can't look them up. */
function withKnownCalls(frame: CodeFrame, { events, example = [] }: Failure): CodeFrame {
  if (events !== undefined || example.some(({ call }) => call !== undefined)) return frame;
  return { ...frame, marks: frame.marks.map(({ at: _, ...mark }) => mark) };
}

/** For a table row with a wrong outcome and no `purpose`, `summary` is the reason for the expectation. */
export function isWrongRow({ verdict, failure }: FailedTestResult): boolean {
  return verdict === 'fail' && failure.rows !== undefined && failure.got !== undefined;
}

function citationOf({ verdict, failure: { rule, purpose } }: FailedTestResult): string | undefined {
  // An error or an incidental check's failure is no violation of the rule that the test was written for.
  return rule && verdict === 'fail' && purpose === undefined ? `${rule.name} (${rule.id}, ${rule.source})` : undefined;
}

function headlineOf(test: FailedTestResult): string {
  const { violation, summary } = test.failure;
  const citation = citationOf(test);
  if (citation === undefined) return summary;
  if (isWrongRow(test)) return citation;
  // A name from code keeps its case.
  return violation === undefined
    ? summary
    : `${violation.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase())}.`;
}

function settingOf(test: FailedTestResult): string {
  const { during, rows, servers, seed, events, keyEvents, faultyEvent } = test.failure;
  const title = titleOf(test);
  if (rows) return `Example: ${during ?? title}`;
  const shown = keyEvents?.filter(({ number }) => number !== undefined).length ?? events;
  const length = events === undefined ? [] : [`${shown === events ? '' : `${shown} of `}${plural(events, 'event')}`];
  if (test.suite === FUZZ_TEST.suite)
    return [`Case: ${during ?? title}`, ...length.map((text) => `(${text})`)].join(' ');
  const details = [
    ...(during === undefined || seed !== undefined ? [] : [during]),
    ...(servers === undefined ? [] : [plural(servers, 'server')]),
    ...(seed === undefined ? [] : [`seed ${seed}`]),
    ...length,
  ];
  const key =
    faultyEvent !== undefined && keyEvents?.some(({ number }) => number === faultyEvent)
      ? '. The likely fault is marked.'
      : '';
  return `Test: ${title}${details.length === 0 ? '' : ` (${details.join(', ')})`}${key}`;
}

function stepsOf(
  { keyEvents, faultyEvent, example, frame, cause, schedule = [], premises = [] }: Failure,
  omittedLines: string,
): readonly StepView[] {
  // `got` describes the last call, which may only reveal what an earlier one did.
  const lastCall = example?.findLast(({ call }) => call !== undefined)?.call ?? 0;
  const isCause = (call = lastCall): boolean =>
    call < lastCall && call === cause?.callNumber && cause.did !== undefined;
  if (!keyEvents)
    return withoutMiddle(example ?? schedule.map((text) => ({ text })), omittedLines).map(({ call, text }) => ({
      number: call === undefined ? '' : `${call}.`,
      text: escapeText(readableText(text)),
      details: isCause(call) ? [escapeText(readableText(`your code: ${cause?.did}`))] : [],
      isFaulty: isCause(call),
      isCited: call !== undefined && call === frame?.marks[0]?.at,
    }));
  const events = keyEvents.map(({ number, text, more, notes = [], sentence = text, details }) => ({
    number: number === undefined ? '' : `#${number}`,
    text: escapeText(readableText(sentence)),
    details: [...(details ?? [...more, ...notes.map((note) => `(${note})`)]), ...describeCall(cause, number)]
      .map(readableText)
      .map(escapeText),
    isFaulty: number !== undefined && number === faultyEvent,
    isCited: false,
  }));
  const opening = { number: '', text: escapeText(premises.join(' ')), details: [], isFaulty: false, isCited: false };
  return premises.length > 0 ? [opening, ...events] : events;
}

/** Says what the faulty call did in this event, if the event doesn't show it: its result, or that it waited. */
function describeCall(cause: Failure['cause'], event: number | undefined): readonly string[] {
  if (cause?.did === undefined || event === undefined || cause.eventNumber !== event) return [];
  return cause.deviations?.every(({ kind }) => kind === 'result') ? [`your ${cause.function} ${cause.did}`] : [];
}

function withoutMiddle(lines: readonly ExampleLine[], omittedLines: string): readonly ExampleLine[] {
  const { max, start, end } = INPUT_LINES;
  if (lines.length <= max) return lines;
  return [
    ...lines.slice(0, start),
    { text: `(${lines.length - start - end} more lines, ${omittedLines})` },
    ...lines.slice(-end),
  ];
}

/** `expected` comes from the test, never from the reference solution, whose behaviour may be optional. */
function factsOf(test: FailedTestResult, omittedLines: string): CounterexampleView['facts'] {
  const { failure } = test;
  const { rows, summary, purpose, stalledState = [], culprits, output = [] } = failure;
  const { got, expected } = describeDifference((isWrongRow(test) ? rows?.[0] : undefined) ?? failure);
  const moreOutput = output.length - OUTPUT_LINES_MAX;
  const printed = [
    ...output.slice(0, OUTPUT_LINES_MAX),
    ...(moreOutput > 0 ? [`(${plural(moreOutput, 'more line')}, ${omittedLines})`] : []),
  ];
  return Object.entries({
    expected,
    got,
    why: isWrongRow(test) && purpose === undefined ? readableText(summary) : undefined,
    'at the end': stalledState.join('\n'),
    cause: culprits && describeCulprits(culprits),
    printed: printed.join('\n'),
  }).flatMap(([label, text]) => (text ? [{ label, text: escapeText(text) }] : []));
}

function locationOnly({ file, cause }: TaskResult, { location }: Failure, root: string): FrameView | null {
  if (cause?.lines)
    return { location: escapeText(`${file}:${cause.lines[0]}`), line: cause.lines[0] ?? null, rows: [] };
  if (location) return { location: formatSourceLocation(location, root), line: lineIn(file, location), rows: [] };
  if (!cause) return null;
  const line = cause.line === undefined ? '' : `:${cause.line}`;
  return {
    location: escapeText(`${file}${line}, somewhere in ${cause.function} or its helpers`),
    line: cause.line ?? null,
    rows: [],
  };
}

/** Returns null if the location is in another file, such as an earlier solution that a capstone uses. */
function lineIn(file: string, location: SourceLocation): number | null {
  return basename(location.file) === basename(file) ? location.line : null;
}
