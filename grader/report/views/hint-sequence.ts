import type { Advice } from '../../diagnosis/advice.ts';
import type { Mistake } from '../../diagnosis/mistake.ts';
import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import type { Failure } from '../../harness/suite/outcome.ts';
import { counterexampleOf, type FailedTestResult } from '../../results/counterexample.ts';
import type { Cause, Diagnosis, TaskResult, TypeDiagnostic } from '../../results/model.ts';
import { isWrongRow } from './counterexample-view.ts';
import { rankedLines, type PathLine } from '../../harness/localize/path/call-path.ts';
import { pathContextOf } from './code-view.ts';
import { noteOf } from './path-view.ts';
import { describeDifference } from './difference.ts';
import { withLine } from './with-line.ts';
import { terminalPointers, type Pointers, type PointersFor } from './pointers.ts';
import { titleNamed, titleOf } from '../../results/test-title.ts';

/** Three increasingly specific hints for one mistake. */
export interface HintSequence {
  /** Identifies the sequence. Hints restart at the first level when the id changes. */
  readonly id: string;
  readonly hints: readonly [question: string, rule: string, last: string];
  /** What the last hint offers. */
  readonly lastTitle: 'the fix' | 'what to change' | 'a change to try' | 'where to look';
  /** Extra paragraphs shown when the last hint is requested again. */
  readonly afterLastHint: readonly string[];
  /** Paragraphs shown before the hints (and `below`, after them) when all levels are printed together. */
  readonly above: readonly string[];
  readonly below: readonly string[];
}

type MistakeAdvice = Extract<Advice, { kind: 'mistake' }>;
type CounterexampleAdvice = Extract<Advice, { kind: 'counterexample' }>;

const TYPE_ERROR_HINTS: Readonly<
  Record<NonNullable<TypeDiagnostic['kind']>, Readonly<Record<'question' | 'rule' | 'change', string>>>
> = {
  'missing-field': {
    question: 'Which fields does the type of that object declare, and does your object have each of them?',
    rule: 'A message or result needs every required field of its type, with exactly that name. Code that reads a missing field gets undefined.',
    change: 'Give the object every required field of its type.',
  },
  'missing-await': {
    question: 'What does the call on that line return, and what does your code use it as?',
    rule: 'An async function returns a promise, not its result. The result is available only after `await`.',
    change: 'Await the call, or make the called function synchronous if it waits for nothing.',
  },
  'missing-import': {
    question: 'Where does each name on that line come from, and does your file import it?',
    rule: 'The helpers of `#harness` are not global. A file must import each one that it uses.',
    change: 'Then grade again.',
  },
  'async-function': {
    question: 'What does that function return to its caller, and what does contract.ts declare?',
    rule: 'A function that contract.ts declares synchronous must finish before it returns. An async function returns a promise, and its caller does not wait for it.',
    change: 'Remove `async` from the function, and every `await` in it.',
  },
  slip: {
    question: 'What does JavaScript do there, if you read the code exactly as it is written?',
    rule: 'In JavaScript, that code does not do what it appears to. Print its values with console.log, and compare them with what you meant.',
    change: 'Then grade again.',
  },
};

/** Chooses the hints for a failed result. Returns undefined if `loadMistakes` lacks the diagnosed mistake. */
export async function hintsFor(
  result: TaskResult,
  advice: MistakeAdvice | CounterexampleAdvice,
  loadMistakes: () => Promise<readonly Omit<Mistake, 'signals'>[]>,
  pointersFor?: PointersFor,
): Promise<HintSequence | undefined> {
  const forTypeError = hintsForTypeError(result);
  if (forTypeError) return forTypeError;
  if (advice.kind === 'counterexample') return hintsForCounterexample(advice, result, pointersFor);
  const mistake = (await loadMistakes()).find(({ id }) => id === advice.diagnosis.mistake);
  return mistake && hintsForMistake(mistake, advice, result);
}

/** Says what hint number `level`, counted from 1, offers. */
export function hintTitle({ lastTitle }: HintSequence, level: number): string {
  return ['a question', 'the rule'][level - 1] ?? lastTitle;
}

/** Builds the hints for a catalogued mistake. The first hint names the function at fault, if known. */
export function hintsForMistake(
  mistake: Omit<Mistake, 'signals'>,
  { diagnosis, others }: MistakeAdvice,
  result: TaskResult,
): HintSequence {
  const { cause } = result;
  const {
    id,
    title,
    hints: [question, rule, fix],
    symptom,
    why,
    source,
  } = mistake;
  const alternatives = describeOtherMistakes(others, result);
  const first = [
    // The report of a planned failure leaves the name to this hint.
    ...(result.isPlannedFailure ? [`Most likely: ${title}.`] : []),
    ...(cause ? [describeLocation(cause, counterexampleOf(result)?.failure)] : []),
    question,
  ];
  return {
    id: JSON.stringify([id, counterexampleOf(result)?.name]),
    hints: [first.join(' '), rule, fix],
    lastTitle: 'the fix',
    afterLastHint: [`In short: ${mistake.fix}`, ...alternatives],
    above: [
      `Most likely: ${title} (${id})`,
      `What points to it: ${diagnosis.signs.map(({ says, line }) => withLine(says, line)).join('; ')}.`,
    ],
    below: [
      `A typical symptom: ${symptom}`,
      `A common reason: ${why}`,
      `The fix: ${mistake.fix}`,
      `Source: ${source}`,
      ...alternatives,
    ],
  };
}

/** Builds the hints for a counterexample that matches no catalogued mistake. */
export function hintsForCounterexample(
  { test, others }: CounterexampleAdvice,
  result: TaskResult,
  pointersFor: PointersFor = terminalPointers,
): HintSequence {
  const { cause } = result;
  const pointers = pointersFor(result.task, test.suite);
  const last = lastHintFor(test, result, pointers);
  const separate = describeOtherMistakes(others, result);
  return {
    id: identifyFailure(test, cause),
    hints: [questionFor(test, cause), ruleFor(test, pointers), last.text],
    lastTitle: last.title,
    afterLastHint: separate,
    above: [`No catalogued mistake matches the failure in “${titleOf(test)}”.`],
    below: separate,
  };
}

/** Builds the hints for the type error that causes the counterexample, if there is one. */
export function hintsForTypeError(result: TaskResult): HintSequence | undefined {
  const { typeSlips: [error] = [], diagnoses = [] } = result;
  if (!error?.isCause || error.kind === undefined) return undefined;
  const { kind, line, message, functions } = error;
  const { question, rule, change } = TYPE_ERROR_HINTS[kind];
  const alternatives = describeOtherMistakes(diagnoses, result);
  return {
    id: JSON.stringify([kind, functions, message.replaceAll(/\bline \d+/g, '')]),
    hints: [`Look at line ${line}. ${question}`, rule, `On line ${line}, ${toSentence(message)} ${change}`],
    lastTitle: 'what to change',
    afterLastHint: alternatives,
    above: ['A type error fits this failure.'],
    below: alternatives,
  };
}

/** Lists the mistakes that also fit the counterexample, and then those that only other tests show. */
function describeOtherMistakes(diagnoses: readonly Diagnosis[], { tests }: TaskResult): readonly string[] {
  const fitting = diagnoses
    .filter(({ foundIn }) => foundIn === undefined)
    .map(({ title, mistake }) => `${title} (${mistake})`);
  return [
    ...(fitting.length === 0 ? [] : [`If it isn't that, it may be: ${fitting.join('; ')}.`]),
    ...diagnoses.flatMap(({ title, foundIn }) =>
      foundIn === undefined ? [] : [`Separate finding, in “${titleNamed(foundIn, tests)}”: ${title}.`],
    ),
  ];
}

/** Tells one bug from the next. Lines, seeds and event numbers are left out, because an unrelated edit changes them. */
function identifyFailure({ name, verdict, failure }: FailedTestResult, cause: Cause | undefined): string {
  const { rows, during, rule, finding, error } = failure;
  const { kind, field } = rows?.[0]?.mismatch ?? {};
  const symptom = rows ? [name, during, kind, field] : [rule?.id, cause ? undefined : name];
  return JSON.stringify([...symptom, verdict, finding, error?.name, cause?.function, cause?.missing]);
}

function describeLocation({ function: name, line, lines }: Cause, failure: Failure | undefined): string {
  const [start] = failure ? describeStartLine(failure) : [];
  return start ?? `It goes wrong in ${withLine(name, lines?.[0] ?? line)}.`;
}

function questionFor({ verdict, failure }: FailedTestResult, cause: Cause | undefined): string {
  const { rows, during, step, violation, summary, keyEvents, faultyEvent, location, frame } = failure;
  const code = cause?.function ?? 'your code';
  const event = keyEvents?.find(({ number }) => number !== undefined && number === faultyEvent);
  if (isEndlessLoop(failure))
    return `A loop in ${code} does not end. Which value must change for it to end, and does every iteration change it?`;
  if (isRunaway(failure))
    return `${toSentence(failure.got ?? summary)} What in ${code} starts the next attempt, and what would ever stop it?`;
  if (verdict !== 'fail' && location && failure.error) return questionForError(location.line, frame?.marks[0]?.line);
  if (verdict !== 'fail') return `${toSentence(summary)} Which part of ${code} can cause that?`;
  const [line] = rankedLines(failure.path);
  if (line) return questionAbout(line, failure);
  if (rows)
    return `Work through the example “${during}” on paper, using only the lesson. At which step does ${code} do something else?`;
  if (violation !== undefined && step === undefined)
    return `${toSentence(violation)} What should happen next, and which condition in ${code} prevents it?`;
  if (event)
    return `Look at event #${event.number}: ${event.sentence ?? `${event.text}.`} What does the lesson require of ${code} here?`;
  return `${toSentence(violation ?? summary)} Which decision of ${code} made that possible?`;
}

function quoteLine(line: PathLine, failure: Failure): string {
  return toSentence(`Line ${line.line} ran like this: ${pathContextOf(failure).rename(noteOf(line))}`);
}

function questionAbout(line: PathLine, failure: Failure): string {
  const isDecision = line.notes.some((note) => / is (true|false)$/.test(note));
  const question =
    line.remark !== undefined
      ? 'What did you mean that line to do?'
      : isDecision
        ? 'Does the lesson decide this case in the same way? If not, is the condition wrong, or one of its values?'
        : 'Does the lesson ask for that here? What must be checked or done before that line, and what after it?';
  return `${quoteLine(line, failure)} ${question}`;
}

function questionForError(thrownAt: number, marked = thrownAt): string {
  return marked === thrownAt
    ? `The error arises on line ${thrownAt}. Which values does that line use, and is each of them what you expect?`
    : `Start at line ${marked}. Which values does it produce, and how do they lead to the error on line ${thrownAt}?`;
}

function ruleFor(test: FailedTestResult, { lesson }: Pointers): string {
  const { step, source, verdict, failure } = test;
  const { rule, rows, summary } = failure;
  const lessonPointer = `Read ${step ? `step ${step} of ` : ''}${lesson}`;
  if (isEndlessLoop(failure))
    return `Check the first and last values of the loop's range, and each path through its body. A loop cannot wait for a message, a timer or the clock: none of them advances until your function returns or awaits something from ctx. ${lessonPointer}`;
  if (isRunaway(failure))
    return `If every message or timer causes another one at once, the exchange never ends. Send when something has changed, and wait before a retry. ${lessonPointer}`;
  if (!rule || verdict !== 'fail' || failure.purpose !== undefined)
    return [`The test is “${titleOf(test)}” (${source}).`, ...describeOtherRows(failure), lessonPointer].join(' ');
  const { expected } = describeDifference(rows?.[0] ?? failure);
  // A wrong row's summary is the reason for its expectation. Any other summary only repeats the failure.
  const requirement = isWrongRow(test) ? summary : expected && `Expected: ${expected}`;
  return [
    `Rule: ${rule.name} (${rule.id}), ${rule.source}.`,
    ...(requirement ? [toSentence(requirement)] : []),
    ...describeOtherRows(failure),
    lessonPointer,
  ].join(' ');
}

/** The screen has one example. Another that fails in the same way shows which of its details matter. */
function describeOtherRows({ rows: [shown, ...others] = [] }: Failure): readonly string[] {
  const { kind, field } = shown?.mismatch ?? {};
  const alike = others.find(
    ({ name, mismatch }) => name !== shown?.name && mismatch?.kind === kind && mismatch?.field === field,
  );
  return alike ? [`The example “${alike.name}” fails too. What do the two have in common?`] : [];
}

/** Says what to change if the grader has observed that, and otherwise admits that it hasn't. */
function lastHintFor(
  { failure }: FailedTestResult,
  { cause, typeSlips = [] }: TaskResult,
  { afterPrinting, wholePath }: Pointers,
): { readonly title: HintSequence['lastTitle']; readonly text: string } {
  const typeError = typeSlips.find(({ kind, functions, hasRun }) =>
    cause && functions ? hasRun !== false && functions.includes(cause.function) : hasRun && kind === 'slip',
  );
  if (cause?.missing !== undefined)
    return { title: 'what to change', text: toSentence(`Make ${cause.function} ${cause.missing.replaceAll('`', '')}`) };
  if (typeError)
    return {
      title: 'what to change',
      text: `Fix the ${typeError.kind === 'slip' ? 'slip' : 'type error'} on line ${typeError.line} first, because it may cause this failure: ${toSentence(typeError.message)}`,
    };
  const lines = rankedLines(failure.path);
  const pitfall = lines.find(({ remark }) => remark !== undefined);
  if (pitfall)
    return {
      title: 'a change to try',
      text: `Rewrite line ${pitfall.line} before you look for a mistake in the protocol, because JavaScript may not do there what you meant: ${toSentence(pitfall.remark ?? '')}`,
    };
  const [, next] = lines;
  const sentences = [
    'The grader has no specific fix for this failure.',
    ...describeStartLine(failure),
    ...compareWithReference(failure, cause),
    ...(next ? [`${quoteLine(next, failure)} Is that right too?`] : []),
    failure.path
      ? `Compare each line that ran with the lesson. ${wholePath}`
      : `Print the state before and after ${cause?.function ?? 'each call'} with console.log, ${afterPrinting}`,
  ];
  return { title: 'where to look', text: sentences.join(' ') };
}

function describeStartLine({ frame, location }: Failure): readonly string[] {
  const [mark] = frame?.marks ?? [];
  if (mark) return [`Start at line ${mark.line}${mark.function === '' ? '' : `, in ${mark.function}`}.`];
  return location ? [`Start at line ${location.line}.`] : [];
}

function compareWithReference({ summary, error }: Failure, cause: Cause | undefined): readonly string[] {
  const { did, should } = cause ?? {};
  // What a call that throws did is the error itself.
  if (did === undefined || should === undefined || error || summary.includes(did)) return [];
  return [toSentence(`Your code: ${did}`), toSentence(`The reference, which is only one correct solution: ${should}`)];
}

function isRunaway({ finding }: Failure): boolean {
  return finding === 'MESSAGE-STORM' || finding === 'LIVELOCK';
}

function toSentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
