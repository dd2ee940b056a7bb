import type { HistoryDiagram } from '../../harness/diagram/history-diagram.ts';
import type { RunPicture } from '../../harness/diagram/picture.ts';
import { ValueNames } from '../../harness/diagram/value-names.ts';
import type { ExampleLine, Failure } from '../../harness/suite/outcome.ts';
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
import { coversCall, numberOf, withoutUnquotedCalls } from './example-steps.ts';
import { describeCulprits } from './failure-view.ts';
import { codeView, type CodeView } from './code-view.ts';
import type { PathView } from './path-view.ts';
import { wrongRowSentence } from './wrong-row-sentence.ts';
import { formatList } from '../../support/format-list.ts';
import { citationOf, hasRowSentence, headlineOf, isWrongRow } from './headline.ts';
import { historyView } from './history-view.ts';
import { terminalPointers, type PointersFor } from './pointers.ts';
import { readableText } from './readable-text.ts';
import { titleOf } from '../../results/test-title.ts';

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
  /** A row's state and calls, or a run's key events. */
  readonly steps: readonly StepView[];
  /** The violated rule, or empty. */
  readonly rule: string;
  /** The nodes at the end of a run, or else the operations of a history that is not linearizable. */
  readonly picture: RunPicture | null;
  readonly history: HistoryDiagram | null;
  /** Either of those as text, for pages. */
  readonly pictureLines: readonly string[];
  readonly facts: readonly { readonly label: string; readonly text: string }[];
  /** The action that the faulty function omits, as a clause, or empty. */
  readonly missing: string;
  /** The deciding call's whole path, if none of `steps` has it. */
  readonly unlistedPath: PathView | null;
}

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

/** Fits the result pane of the site. */
const PAGE_COLUMNS = 64;
/** More output is left to the detailed report. */
const OUTPUT_LINES_MAX = 8;
/** A state of this length fits on one line, so leaving out fields would gain nothing. */
const STATE_LENGTH_MAX = 72;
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
  const { omittedLines } = pointersFor(result.task, test.suite);
  const { rename } = new ValueNames([], failure.valueNames);
  const history = failure.history ? historyView(failure.history) : null;
  const picture = !history && failure.picture ? escapeDeep(failure.picture) : null;
  const code = codeView(result, failure, root);
  const steps = stepsOf(failure, omittedLines, code);
  return {
    ...code,
    unlistedPath: code.paths.find((path) => path.isDeciding && !steps.some((step) => step.path === path)) ?? null,
    testIndex: result.tests.indexOf(test),
    isExample: failure.rows !== undefined,
    isStory: failure.keyEvents !== undefined,
    headline: headlineOf(test),
    setting: escapeText(readableText(settingOf(test))),
    steps,
    rule: escapeText(ruleOf(test)),
    picture,
    history,
    pictureLines: pictureLines({ picture, history }, { width: PAGE_COLUMNS, paint: plain }),
    facts: factsOf(result, test, omittedLines).map(({ label, text }) => ({
      label,
      text: label === 'printed' ? text : rename(text),
    })),
    missing: escapeText(
      (result.cause && !isOmissionShown(failure) ? describeMissingAction(result.cause) : undefined) ?? '',
    ),
  };
}

/** The headline of an example names what is missing, and a chain shows what became of a field. */
function isOmissionShown(failure: Failure): boolean {
  const isField = failure.cause?.deviations?.every(({ kind }) => kind === 'state') ?? false;
  return hasChain(failure) && (failure.rows !== undefined || isField);
}

/** An example's `why` states the rule for its case, so the rule's name would repeat it. */
function ruleOf(test: FailedTestResult): string {
  const { rule } = test.failure;
  const citation = citationOf(test) ?? '';
  return rule && citation !== '' && isWrongRow(test) && hasChain(test.failure)
    ? `${rule.id}, ${rule.source}`
    : citation;
}

function hasChain({ path, wrong }: Failure): boolean {
  return wrong !== undefined && (path?.excerpt.length ?? 0) > 0;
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

function stepsOf(failure: Failure, omittedLines: string, { paths, excerpt }: CodeView): readonly StepView[] {
  const { keyEvents, faultyEvent, example, frame, cause, schedule = [], premises = [] } = failure;
  const pathOf = (number: number | undefined): PathView | null => paths.find((path) => path.number === number) ?? null;
  // `got` describes the last call, which may only reveal what an earlier one did.
  const lastLine = example?.findLast(({ call }) => call !== undefined);
  const lastCall = lastLine?.lastCall ?? lastLine?.call ?? 0;
  const quoted = excerpt.map(({ number }) => number);
  const isCause = (call = lastCall): boolean =>
    call < lastCall && call === cause?.callNumber && cause.did !== undefined;
  const prints = sharePrints(paths, omittedLines);
  if (!keyEvents) {
    const lines = withoutUnquotedCalls(example ?? schedule.map((text) => ({ text })), quoted, omittedLines);
    return withoutMiddle(lines, omittedLines).map((line) => {
      const covered = paths.filter(({ number }) => coversCall(line, number));
      const path = covered.findLast(({ number }) => quoted.includes(number)) ?? covered.at(-1) ?? null;
      const isFaulty = coversCall(line, cause?.callNumber) && isCause(cause?.callNumber);
      return {
        number: numberOf(line),
        text: escapeText(readableText(withoutUnusedFields(line, failure))),
        details: path
          ? covered.flatMap((one) => prints.get(one) ?? []).map((text) => `prints: ${text}`)
          : isFaulty
            ? [escapeText(readableText(`your code: ${cause?.did}`))]
            : [],
        // The chain names the calls that matter.
        isFaulty: isFaulty && quoted.length === 0,
        isCited: path?.isDeciding === true || coversCall(line, frame?.marks[0]?.at),
        path,
      };
    });
  }
  // A completed write has no number. A page can open the path of one only if the chain ends there.
  const deciding = failure.path?.calls.find(({ isDeciding }) => isDeciding);
  const write = keyEvents.findLast(
    ({ number, at, nodes, changed }) =>
      number === undefined && changed !== undefined && at === deciding?.write?.at && nodes[0] === deciding.node,
  );
  const eventPaths = keyEvents.map((event) =>
    event === write ? (paths.find(({ isDeciding }) => isDeciding) ?? null) : pathOf(event.number),
  );
  const events = keyEvents.map(({ number, text, more, notes = [], sentence = text, details }, i) => ({
    number: number === undefined ? '' : `#${number}`,
    text: escapeText(readableText(sentence)),
    // The chain has the values of an event that it quotes.
    details: (number !== undefined && quoted.includes(number) && !pathOf(number)?.prints.length
      ? notes.map((note) => `(${note})`)
      : [...(details ?? [...more, ...notes.map((note) => `(${note})`)]), ...describeCall(cause, number)]
    )
      .map(readableText)
      .map(escapeText),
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
function sharePrints(paths: readonly PathView[], omittedLines: string): ReadonlyMap<PathView, readonly string[]> {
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

function firstPrints(lines: readonly string[], count: number, omittedLines: string): readonly string[] {
  const rest = lines.length - count;
  return [...lines.slice(0, count), ...(rest > 0 ? [`(${plural(rest, 'more line')}, ${omittedLines})`] : [])];
}

/** Shortens a long state to the fields that the code used. One that the failure names may be what it should have used. */
function withoutUnusedFields({ text, fields }: ExampleLine, { path, summary, got, expected, during }: Failure): string {
  if (!path || !fields || text.length <= STATE_LENGTH_MAX) return text;
  const names = new Set([...path.usedFields, ...[summary, got, expected, during].join(' ').split(/\W+/)]);
  // Supplied code reads a field such as `role` for the submission, and a forgotten check is usually about one.
  const kept = fields.filter(
    (field) => names.has(field.split(' ')[0] ?? '') || /^(role|status|currentTerm|view) /.test(field),
  );
  return kept.length === fields.length || kept.length === 0
    ? text
    : text.replace(fields.join(', '), () => `${kept.join(', ')}, …`);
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
function factsOf(
  { steps, cause }: TaskResult,
  test: FailedTestResult,
  omittedLines: string,
): CounterexampleView['facts'] {
  const { failure, step = 0 } = test;
  const { rows, summary, purpose, stalledState = [], culprits, path, finding } = failure;
  const isInHeadline = hasRowSentence(test) && wrongRowSentence(failure).hasValues;
  const { got, expected } = isInHeadline
    ? {}
    : describeDifference((isWrongRow(test) ? rows?.[0] : undefined) ?? failure);
  const printed = firstPrints(unplacedPrints(failure), OUTPUT_LINES_MAX, omittedLines);
  // Beside a chain, the headline and the rule say what a run should have done, and the chain has the code's own fields.
  const isToldByChain =
    hasChain(failure) && failure.keyEvents !== undefined && (failure.step !== undefined || stalledState.length > 0);
  const situation = isToldByChain ? stalledState.slice(0, 1) : stalledState;
  // Only a run without progress makes a missing call worth noting. A lone server gets no replies to handle.
  const uncalled =
    stalledState.length > 0 && failure.servers !== 1
      ? (steps?.[step - 1]?.functions ?? []).filter((name) => path?.uncalled.includes(name))
      : [];
  return Object.entries({
    expected: !isToldByChain && expected,
    got: !isToldByChain && got,
    why: isWrongRow(test) && purpose === undefined ? readableText(summary) : undefined,
    'at the end': situation.join('\n'),
    'never called': uncalled.length > 0 && formatList(uncalled),
    'your code': finding === 'G-HIDDEN-STATE' && cause?.did !== undefined && `${cause.function} ${cause.did}`,
    cause: culprits && describeCulprits(culprits),
    printed: printed.join('\n'),
  }).flatMap(([label, text]) => (text ? [{ label, text: escapeText(text) }] : []));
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
