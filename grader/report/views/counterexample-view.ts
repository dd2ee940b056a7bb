import { basename } from 'node:path';
import type { SourceLocation } from '../../harness/cluster/code-error.ts';
import { isWholeNodeTask } from '../../harness/protocol/registry.ts';
import type { CodeFrame, ExampleLine, Failure } from '../../harness/suite/outcome.ts';
import { counterexampleOf, type FailedTestResult } from '../../results/counterexample.ts';
import { FUZZ_TEST } from '../../results/fuzz-test.ts';
import type { TaskResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import { describeMissingAction } from './cause-view.ts';
import { describeDifference } from './difference.ts';
import { describeCulprits, formatSourceLocation } from './failure-view.ts';
import { frameView, type FrameView } from './frame-view.ts';
import { terminalPointers, type PointersFor } from './pointers.ts';
import { readableText } from './readable-text.ts';
import { titleOf } from '../../results/test-title.ts';

/** The one failure that a report explains. Every field describes the same table row or cluster run. */
export interface CounterexampleView {
  /** The test's index in its task. */
  readonly testIndex: number;
  /** Whether it is a table row, as opposed to a cluster run. */
  readonly isExample: boolean;
  /** The violated rule, and how it was violated. */
  readonly headline: string;
  /** The row's name, or the run's test, size and seed. */
  readonly setting: string;
  /** A row's state and calls, or a run's key events. */
  readonly steps: readonly StepView[];
  /** Set if a step's changes are too long to share a line with it, as those of a whole node are. */
  readonly hasLinePerChange?: true;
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
  readonly changes: readonly string[];
  readonly isFaulty: boolean;
  /** Whether the values on the most likely line come from this call. */
  readonly isCited: boolean;
}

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
  return {
    testIndex: result.tests.indexOf(test),
    isExample: failure.rows !== undefined,
    headline: escapeText(readableText(headlineOf(test))),
    setting: escapeText(readableText(settingOf(test))),
    // A whole node's events already have one notation, which is not JSON.
    steps: stepsOf(failure, omittedLines, isWholeNodeTask(result.task) ? String : readableText),
    ...(isWholeNodeTask(result.task) && { hasLinePerChange: true }),
    facts: factsOf(test, omittedLines),
    missing: escapeText((result.cause && describeMissingAction(result.cause)) ?? ''),
    frame: failure.frame
      ? frameView(withKnownCalls(failure.frame, failure), failure, result.file)
      : locationOnly(result, failure, root),
    bestMark: marks.filter(({ line }) => line < (marks[0]?.line ?? 0)).length,
  };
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

function headlineOf(test: FailedTestResult): string {
  const { rule, violation, summary, purpose } = test.failure;
  // An error or an incidental check's failure is no violation of the rule that the test was written for.
  if (!rule || test.verdict !== 'fail' || purpose !== undefined) return summary;
  const citation = `${rule.name} (${rule.id}, ${rule.source})`;
  return isWrongRow(test) ? citation : `${citation}: ${violation === undefined ? summary : `${violation}.`}`;
}

function settingOf(test: FailedTestResult): string {
  const { during, rows, servers, seed, events, keyEvents } = test.failure;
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
  return `Test: ${title}${details.length === 0 ? '' : ` (${details.join(', ')})`}`;
}

function stepsOf(
  { keyEvents, faultyEvent, example, frame, schedule = [] }: Failure,
  omittedLines: string,
  rewrite: (text: string) => string,
): readonly StepView[] {
  if (!keyEvents)
    return withoutMiddle(example ?? schedule.map((text) => ({ text })), omittedLines).map(({ call, text }) => ({
      number: call === undefined ? '' : `${call}.`,
      text: escapeText(rewrite(text)),
      changes: [],
      isFaulty: false,
      isCited: call !== undefined && call === frame?.marks[0]?.at,
    }));
  return keyEvents.map(({ number, text, more, notes = [] }) => ({
    number: number === undefined ? '' : `#${number}`,
    text: escapeText(rewrite(text)),
    changes: [...more, ...notes.map((note) => `(${note})`)].map(rewrite).map(escapeText),
    isFaulty: number !== undefined && number === faultyEvent,
    isCited: false,
  }));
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
