import { escapeText } from '../../../../base/text/escape.ts';
import { plural, formatList } from '../../../../base/text/grammar.ts';
import type { HistoryDiagram } from '../../../../explain/diagram/history-diagram.ts';
import type { RunPicture } from '../../../../explain/diagram/picture.ts';
import { ValueNames } from '../../../../explain/diagram/value-names.ts';
import { joinFields } from '../../../../explain/example/example.ts';
import type { ExampleLine, Failure } from '../../../../explain/failure.ts';
import { keyEventsIn, logLines } from '../../../../explain/transcript/event-log.ts';
import { counterexampleOf, type FailedTestResult } from '../../../../grading/results/counterexample.ts';
import { FUZZ_TEST } from '../../../../grading/results/fuzz-test.ts';
import type { TaskResult } from '../../../../grading/results/model.ts';
import { titleOf } from '../../../../grading/results/test-title.ts';
import { escapeDeep } from '../../diagram/escape-deep.ts';
import { describeDifference } from './difference.ts';
import { coversCall, numberOf, withoutUnquotedCalls } from './example-steps.ts';
import { describeCulprits } from './failure-view.ts';
import { FAULT_LEAD } from '../shared-texts.ts';
import { wrongRowSentence, citationOf, hasRowSentence, headlineOf, isWrongRow } from './headline.ts';
import { historyView } from './history-view.ts';
import type { PathView } from './path-view.ts';
import { terminalPointers, type Pointers, type PointersFor } from './pointers.ts';
import { readableText } from '../../../../explain/transcript/quoted-values.ts';
import { codeView, type CodeView } from './code-view.ts';

/** The one failure that a report explains. Every field describes the same table row or cluster run. */
export interface CounterexampleView extends CodeView {
  /** The test's index in its task. */
  readonly testIndex: number;
  /** Whether it is a table row, as opposed to a cluster run. */
  readonly isExample: boolean;
  /** Whether `steps` are a run's key events. Otherwise they are a row's calls or a transcript. */
  readonly isStory: boolean;
  /** What went wrong, as a sentence. */
  readonly headline: string;
  /** The row's name, or the run's test, size and seed. */
  readonly setting: string;
  /** Whether a short screen has a run's `setting`. Usually the rule says what the test is about, and a replay selects it. */
  readonly needsSetting: boolean;
  /** A row's state and calls, or a run's key events. */
  readonly steps: readonly StepView[];
  /** What a screen reader says for the mark of the faulty step. */
  readonly faultMark: string;
  /** The violated rule, or empty. A planned failure has none, because it may answer the lesson's question. */
  readonly rule: string;
  /** The nodes at the end of a run, or else the operations of a history that is not linearizable. */
  readonly picture: RunPicture | null;
  readonly history: HistoryDiagram | null;
  readonly facts: readonly { readonly label: FactLabel; readonly text: string }[];
  /** The deciding call's whole path, if none of `steps` has it. */
  readonly unlistedPath: PathView | null;
}

type FactLabel = 'expected' | 'got' | 'why' | 'at the end' | 'never called' | 'your code' | 'cause' | 'printed';

type OmittedLines = Pointers['omittedLines'];

export interface StepView {
  /** The number of the event or call, such as `#9` or `7.`, or empty. */
  readonly number: string;
  readonly text: string;
  readonly details: readonly string[];
  readonly isFaulty: boolean;
  /** Whether the shown code's values come from this call or event. */
  readonly isCited: boolean;
  readonly path: PathView | null;
}

/** More output is left to the detailed report. */
const OUTPUT_LINES_MAX = 8;
/** A state of this length fits on one line, so leaving out fields would gain nothing. */
const STATE_LENGTH_MAX = 72;
/** Supplied code reads these fields for the submission, and a forgotten check is usually about one. */
const GUARD_FIELDS = ['role', 'status', 'currentTerm', 'view'];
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
  const { omittedLines, anyEvent } = pointersFor(result.task, test.suite);
  const code = codeView(result, failure, root, omittedLines !== null);
  const steps = stepsOf(failure, omittedLines, code);
  const rule = citationOf(test) ?? '';
  return {
    ...code,
    ...(failure.hasStory && failure.path?.excerpt.length === 0 && code.excerpt.length === 0 && { caption: anyEvent }),
    unlistedPath: code.paths.find((path) => path.isDeciding && !steps.some((step) => step.path === path)) ?? null,
    testIndex: result.tests.indexOf(test),
    isExample: failure.kind === 'row',
    isStory: failure.hasStory === true,
    headline: headlineOf(test),
    setting: escapeText(settingOf(test)),
    needsSetting: test.suite === FUZZ_TEST.suite || rule === '',
    steps,
    faultMark: `${FAULT_LEAD} here${failure.place?.readsEarlierData ? ' or earlier' : ''}`,
    rule: escapeText(rule),
    picture: !failure.history && failure.picture ? escapeDeep(failure.picture) : null,
    history: failure.history ? historyView(failure.history) : null,
    facts: factsOf(result, test, omittedLines),
  };
}

function hasExcerpt({ path, wrong }: Failure): boolean {
  return (
    wrong !== undefined &&
    path?.excerpt[0] !== undefined &&
    (path.excerpt[0].isDeciding === true || !path.excerpt[0].isAside)
  );
}

function settingOf(test: FailedTestResult): string {
  const { kind, servers, seed, events, hasStory, eventLog } = test.failure;
  const during = test.failure.during && readableText(test.failure.during);
  const title = titleOf(test);
  const name = during ?? title;
  if (kind === 'row') return `Example: ${name}`;
  const shown = hasStory ? keyEventsIn(eventLog).filter(({ number }) => number !== undefined).length : events;
  const length = events === undefined ? [] : [`${shown === events ? '' : `${shown} of `}${plural(events, 'event')}`];
  if (test.suite === FUZZ_TEST.suite) return [`Case: ${name}`, ...length.map((text) => `(${text})`)].join(' ');
  const details = [
    ...(during === undefined || seed !== undefined ? [] : [during]),
    ...(servers === undefined ? [] : [plural(servers, 'server')]),
    ...(seed === undefined ? [] : [`seed ${seed}`]),
    ...length,
  ];
  return `Test: ${title}${details.length === 0 ? '' : ` (${details.join(', ')})`}`;
}

function stepsOf(failure: Failure, omittedLines: OmittedLines, { paths }: CodeView): readonly StepView[] {
  const { hasStory, faultyEvent, example, place, eventLog, premises = [] } = failure;
  const pathOf = (number: number | undefined): PathView | null => paths.find((path) => path.number === number) ?? null;
  const quoted = (failure.path?.excerpt ?? []).flatMap(({ number, continues, lines }) => [
    number ?? null,
    continues?.number ?? null,
    ...lines.flatMap(({ origins = [] }) => origins.map((origin) => origin.number ?? null)),
  ]);
  const prints = sharePrints(paths, omittedLines);
  if (!hasStory) {
    const lines = withoutUnquotedCalls(example ?? logLines(eventLog).map((text) => ({ text })), quoted, omittedLines);
    // Every step of a script is the learner's own, and no other view has them.
    return (failure.isScript ? lines : withoutMiddle(lines, omittedLines)).map((line) => {
      const covered = paths.filter(({ number }) => coversCall(line, number));
      const path = covered.findLast(({ number }) => quoted.includes(number)) ?? covered.at(-1) ?? null;
      return {
        number: numberOf(line),
        text: escapeText(withoutUnusedFields(line, failure)),
        details: covered.flatMap((one) => prints.get(one) ?? []).map((text) => `prints: ${text}`),
        isFaulty:
          place?.kind !== 'function' &&
          coversCall(line, place && (failure.path?.excerpt[0]?.continues?.number ?? place.number)),
        isCited: path?.isDeciding === true,
        path,
      };
    });
  }
  const keyEvents = keyEventsIn(eventLog);
  // A completed write has no number, so its path is found by its node and time.
  const eventPaths = keyEvents.map(({ number, at, node }) => {
    if (number !== undefined || node === undefined) return pathOf(number);
    const index = failure.path?.calls.findIndex((call) => call.write?.at === at && call.node === node) ?? -1;
    return paths[index] ?? null;
  });
  const events = keyEvents.map(({ number, sentence, details, notes }, i) => ({
    number: number === undefined ? '' : `#${number}`,
    text: escapeText(sentence),
    // A listing has the values of its event.
    details: [
      ...(number !== undefined && number === place?.number && !pathOf(number)?.prints.length ? [] : details),
      ...notes.map((note) => `(${note})`),
    ].map(escapeText),
    isFaulty: number !== undefined && number === faultyEvent,
    isCited: eventPaths[i]?.isDeciding === true,
    path: eventPaths[i] ?? null,
  }));
  const opening = {
    number: '',
    text: escapeText(premises.join(' ')),
    details: [],
    isFaulty: false,
    isCited: false,
    path: null,
  };
  return premises.length > 0 ? [opening, ...events] : events;
}

/** Divides the lines for prints among the calls: first to the deciding one, and then to the latest. */
function sharePrints(paths: readonly PathView[], omittedLines: OmittedLines): ReadonlyMap<PathView, readonly string[]> {
  let room = OUTPUT_LINES_MAX;
  const ordered = paths.toReversed().sort((a, b) => Number(b.isDeciding) - Number(a.isDeciding));
  return new Map(
    ordered.map((path) => {
      const lines = firstPrints(path.prints, room, omittedLines);
      room = Math.max(0, room - path.prints.length);
      return [path, lines];
    }),
  );
}

function firstPrints(lines: readonly string[], count: number, omittedLines: OmittedLines): readonly string[] {
  if (omittedLines === null) return lines;
  const rest = lines.length - count;
  return [...lines.slice(0, count), ...(rest > 0 ? [`(${plural(rest, 'more line')}, ${omittedLines})`] : [])];
}

/** Shortens a long state to the fields that the code used. One that the failure names may be what it should have used. */
function withoutUnusedFields({ text, state }: ExampleLine, { path, summary, got, expected, during }: Failure): string {
  if (!path || !state || text.length <= STATE_LENGTH_MAX) return text;
  const mentioned = [summary, got, expected, during].join(' ').split(/\W+/);
  const names = new Set([...path.usedFields, ...GUARD_FIELDS, ...mentioned]);
  const kept = state.fields.filter(({ name }) => names.has(name));
  return kept.length === state.fields.length || kept.length === 0 ? text : `${state.lead}${joinFields(kept)}, …`;
}

function withoutMiddle(lines: readonly ExampleLine[], omittedLines: OmittedLines): readonly ExampleLine[] {
  const { max, start, end } = INPUT_LINES;
  if (omittedLines === null || lines.length <= max) return lines;
  return [
    ...lines.slice(0, start),
    { text: `(${lines.length - start - end} more lines, ${omittedLines})` },
    ...lines.slice(-end),
  ];
}

/** `expected` comes from the test, never from the reference solution, whose behaviour may be optional. */
function factsOf(
  { task, steps, cause }: TaskResult,
  test: FailedTestResult,
  omittedLines: OmittedLines,
): CounterexampleView['facts'] {
  const { failure, step = 0 } = test;
  const { rows, summary, purpose, stalledState = [], culprits, path, kind } = failure;
  const isInHeadline = hasRowSentence(test) && wrongRowSentence(failure).hasValues;
  const { got, expected } = isInHeadline
    ? {}
    : describeDifference((isWrongRow(test) ? rows?.[0] : undefined) ?? failure);
  const printed = firstPrints(unplacedPrints(failure), OUTPUT_LINES_MAX, omittedLines).join('\n');
  // Beside a story, the headline and the rule say what a run should have done. An excerpt has the code's own fields.
  const isToldByStory =
    failure.wrong !== undefined &&
    path !== undefined &&
    failure.hasStory === true &&
    (failure.kind === 'violation' || stalledState.length > 0);
  const situation = isToldByStory && hasExcerpt(failure) ? stalledState.slice(0, 1) : stalledState;
  // Only a run without progress makes a missing call worth noting. A lone server gets no replies to handle.
  const uncalled =
    stalledState.length > 0 && failure.servers !== 1
      ? (steps?.[step - 1]?.functions ?? []).filter((name) => path?.uncalled.includes(name))
      : [];
  const { rename } = new ValueNames([], failure.valueNames);
  const facts = Object.entries({
    expected: !isToldByStory && expected,
    got: !isToldByStory && got,
    why: isWrongRow(test) && purpose === undefined ? readableText(summary) : undefined,
    'at the end': situation.join('\n'),
    'never called': uncalled.length > 0 && formatList(uncalled),
    'your code': kind === 'divergence' && cause?.did !== undefined && `${cause.function} ${cause.did}`,
    // A place in this task's file says more.
    cause: culprits && !(failure.place && culprits.join() === task) && describeCulprits(culprits),
  }).flatMap(([label, text]) => (text ? [{ label: label as FactLabel, text: rename(escapeText(text)) }] : []));
  // What the code printed is shown as it is, without the names of values.
  return printed === '' ? facts : [...facts, { label: 'printed', text: escapeText(printed) }];
}

/** Returns the prints that stand under no numbered call, starting with those of the deciding call. */
function unplacedPrints({ path, example = [], output = [] }: Failure): readonly string[] {
  if (!path?.calls.some(({ prints }) => prints) || example.length === 0) return output;
  if (example.some(({ call }) => call !== undefined)) return [];
  const printsOf = (isDeciding: true | undefined): readonly string[] =>
    path.calls.flatMap((call) => (call.isDeciding === isDeciding ? (call.prints ?? []) : []));
  const [own, others] = [printsOf(true), printsOf(undefined)];
  return others.length > 0 ? [...own, '(in other calls:)', ...others] : own;
}
