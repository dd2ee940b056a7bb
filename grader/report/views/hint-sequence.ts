import type { Advice } from '../../diagnosis/advice.ts';
import type { Mistake } from '../../diagnosis/mistake.ts';
import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import type { Failure } from '../../harness/suite/outcome.ts';
import { counterexampleOf, type FailedTestResult } from '../../results/counterexample.ts';
import type { Cause, Diagnosis, TaskResult, TypeDiagnostic } from '../../results/model.ts';
import { titleNamed, titleOf } from '../../results/test-title.ts';
import type { StepText } from '../../study/step-texts.ts';
import { askAbout, describePlace, linesAbout, quoteLine, suspectLines } from './chain-hints.ts';
import { quoteLesson, type LessonQuotes } from './lesson-quotes.ts';
import { terminalPointers, type Pointers, type PointersFor } from './pointers.ts';
import { hintTextsOf, nameOfSlip, slipOf } from './slip-hints.ts';
import { withLine } from './with-line.ts';

/** Three increasingly specific hints for one mistake. */
export interface HintSequence {
  /** Identifies the sequence. Hints restart at the first level when the id changes. */
  readonly id: string;
  readonly hints: readonly [question: string, place: string, last: string];
  /** What the second hint offers. Defaults to the place. */
  readonly secondTitle?: 'the place' | 'the rule' | 'the place and the rule';
  /** What the last hint offers. */
  readonly lastTitle: 'the fix' | 'what to change' | 'what to do next';
  /** Extra paragraphs shown when the last hint is requested again. */
  readonly afterLastHint: readonly string[];
  /** Paragraphs shown before the hints (and `below`, after them) when all levels are printed together. */
  readonly above: readonly string[];
  readonly below: readonly string[];
}

/** What the hints take from the task, and from the place where they are shown. */
export interface HintSources {
  readonly loadMistakes: () => Promise<readonly Omit<Mistake, 'signals'>[]>;
  readonly loadStepTexts: () => readonly StepText[];
  readonly pointersFor?: PointersFor;
}

/** About six lines of a terminal. */
const HINT_LENGTH_MAX = 420;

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
  { loadMistakes, loadStepTexts, pointersFor }: HintSources,
): Promise<HintSequence | undefined> {
  const forSlipOrTypeError = hintsForSlip(result) ?? hintsForTypeError(result);
  if (forSlipOrTypeError) return forSlipOrTypeError;
  if (advice.kind === 'counterexample') return hintsForCounterexample(advice, result, loadStepTexts(), pointersFor);
  const mistake = (await loadMistakes()).find(({ id }) => id === advice.diagnosis.mistake);
  return mistake && hintsForMistake(mistake, advice, result);
}

/** Says what hint number `level`, counted from 1, offers. */
export function hintTitle({ secondTitle = 'the place', lastTitle }: HintSequence, level: number): string {
  return ['a question', secondTitle][level - 1] ?? lastTitle;
}

/** Builds the hints for a catalogued mistake. The second one starts with a line of the chain, if there is room. */
export function hintsForMistake(
  mistake: Omit<Mistake, 'signals'>,
  { diagnosis, others }: MistakeAdvice,
  result: TaskResult,
): HintSequence {
  const {
    id,
    title,
    hints: [question, rule, fix],
    symptom,
    why,
    source,
  } = mistake;
  const alternatives = describeOtherMistakes(others, result);
  // The report of a planned failure leaves the name to the first hint.
  const first = result.isPlannedFailure ? `Most likely: ${title}. ${question}` : question;
  const place = placeOfMistake(`${title} ${fix} ${mistake.fix}`, result, HINT_LENGTH_MAX - rule.length);
  return {
    id: JSON.stringify([id, counterexampleOf(result)?.name]),
    hints: [first, place === undefined ? rule : `${place} ${rule}`, fix],
    secondTitle: place === undefined ? 'the rule' : 'the place and the rule',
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

function placeOfMistake(texts: string, result: TaskResult, room: number): string | undefined {
  const failure = counterexampleOf(result)?.failure;
  const lines = failure ? linesAbout(texts, failure) : [];
  const numbers = lines.map(({ line }) => line).sort((a, b) => a - b);
  const places =
    failure && lines[0]
      ? [
          `Look at ${lines.map((line) => quoteLine(line, failure)).join(' Also see ')}`,
          `Look at ${numbers.length > 1 ? 'lines' : 'line'} ${numbers.join(' and ')}.`,
        ]
      : placeWithoutChain(failure, result.cause);
  return places.find((place) => place.length < room);
}

/** Builds the hints for a counterexample that matches no catalogued mistake. */
export function hintsForCounterexample(
  { test, others }: CounterexampleAdvice,
  result: TaskResult,
  stepTexts: readonly StepText[] = [],
  pointersFor: PointersFor = terminalPointers,
): HintSequence {
  const pointers = pointersFor(result.task, test.suite);
  const quotes = quoteLesson(stepTexts, test, result);
  const change = changeFor(test, result, quotes);
  const separate = describeOtherMistakes(others, result);
  return {
    id: identifyFailure(test, result.cause),
    hints: [
      `${requirementFor(test, quotes)} ${askAbout(test.failure)}`,
      placeFor(test.failure, result.cause, pointers),
      change ?? nextActionFor(test, pointers),
    ],
    lastTitle: change === undefined ? 'what to do next' : 'what to change',
    afterLastHint: separate,
    above: [`No catalogued mistake matches the failure in “${titleOf(test)}”.`],
    below: separate,
  };
}

/** Builds the hints for the slip that explains the counterexample, if there is one. */
export function hintsForSlip(result: TaskResult): HintSequence | undefined {
  const slip = slipOf(result);
  if (!slip) return undefined;
  return {
    id: JSON.stringify([slip.kind, slip.code, slip.field, counterexampleOf(result)?.name]),
    hints: hintTextsOf(slip),
    lastTitle: 'what to change',
    afterLastHint: [],
    above: [`Most likely: ${nameOfSlip(slip)}`],
    below: [],
  };
}

/** Builds the hints for the type error that causes the counterexample, if there is one. */
export function hintsForTypeError(result: TaskResult): HintSequence | undefined {
  const { typeSlips: [error] = [] } = result;
  if (!error?.isCause || error.kind === undefined) return undefined;
  const { kind, line, message, functions } = error;
  const { question, rule, change } = TYPE_ERROR_HINTS[kind];
  return {
    id: JSON.stringify([kind, functions, message.replaceAll(/\bline \d+/g, '')]),
    hints: [`Look at line ${line}. ${question}`, rule, `On line ${line}, ${toSentence(message)} ${change}`],
    secondTitle: 'the rule',
    lastTitle: 'what to change',
    afterLastHint: [],
    above: ['A type error fits this failure.'],
    below: [],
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

function requirementFor(test: FailedTestResult, quotes: LessonQuotes | undefined): string {
  if (quotes?.requirements.length)
    return `Step ${quotes.step} requires: ${quotes.requirements.map((text) => `“${text}”`).join(' and ')}.`;
  return `The test is “${titleOf(test)}” (${test.source}).`;
}

function placeFor(failure: Failure, cause: Cause | undefined, { afterPrinting }: Pointers): string {
  const [first, second] = suspectLines(failure);
  if (!first)
    return [
      ...placeWithoutChain(failure, cause),
      `Print the state before and after ${cause?.function ?? 'each call'} with console.log, ${afterPrinting}`,
    ].join(' ');
  const place = describePlace(first, failure);
  return second ? `${place} If that line is right, check ${quoteLine(second, failure)}` : place;
}

function placeWithoutChain(failure: Failure | undefined, cause: Cause | undefined): readonly string[] {
  const [mark] = failure?.frame?.marks ?? [];
  if (mark) return [`Start at line ${mark.line}${mark.function === '' ? '' : `, in ${mark.function}`}.`];
  if (failure?.location) return [`Start at line ${failure.location.line}.`];
  return cause ? [`It goes wrong in ${withLine(cause.function, cause.lines?.[0] ?? cause.line)}.`] : [];
}

function changeFor(
  { failure }: FailedTestResult,
  { cause, typeSlips = [] }: TaskResult,
  quotes: LessonQuotes | undefined,
): string | undefined {
  const typeError = typeSlips.find(({ kind, functions, hasRun }) =>
    cause && functions ? hasRun !== false && functions.includes(cause.function) : hasRun && kind === 'slip',
  );
  const isOnChain = failure.path?.excerpt.some(({ lines }) => lines.some(({ line }) => line === typeError?.line));
  if (typeError && isOnChain !== false)
    return `Fix the ${typeError.kind === 'slip' ? 'slip' : 'type error'} on line ${typeError.line} first, because it may cause this failure: ${toSentence(typeError.message)}`;
  if (isEndlessLoop(failure))
    return 'Make every path through the loop bring it closer to its end. A loop cannot wait for a message, a timer or the clock: none of them advances until your function returns or awaits something from ctx.';
  return quotes?.walkthrough === undefined
    ? undefined
    : `From the walkthrough of step ${quotes.step}: ${quotes.walkthrough}`;
}

function nextActionFor({ step, failure }: FailedTestResult, { lesson, wholePath }: Pointers): string {
  const reading = `Work through this case on paper, following ${step ? `step ${step} of ` : ''}${lesson}`;
  return failure.path ? `${reading}\nThen compare your answer with each line that ran. ${wholePath}` : reading;
}

function toSentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
