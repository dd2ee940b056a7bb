import type { Advice } from '../../diagnosis/advice.ts';
import type { Mistake } from '../../diagnosis/mistake.ts';
import { isEndlessLoop } from '../../harness/cluster/fault.ts';
import type { Failure } from '../../harness/suite/outcome.ts';
import type { FailedTestResult } from '../../results/counterexample.ts';
import { FUZZ_TEST } from '../../results/fuzz-test.ts';
import type { Cause, TaskResult } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import { describeDifference } from './difference.ts';
import { withLine } from './with-line.ts';
import { taskFolder } from '../../workbook/task-folders.ts';
import { titleNamed, titleOf } from '../../results/test-title.ts';

/** Three increasingly specific hints for one mistake. */
export interface HintSequence {
  /** Identifies the sequence. Hints restart at the first level when the id changes. */
  readonly id: string;
  readonly hints: readonly [question: string, rule: string, fix: string];
  /** Extra paragraphs shown when the last hint is requested again. */
  readonly afterLastHint: readonly string[];
  /** Paragraphs shown before the hints (and `below`, after them) when all levels are printed together. */
  readonly above: readonly string[];
  readonly below: readonly string[];
}

type MistakeAdvice = Extract<Advice, { kind: 'mistake' }>;
type CounterexampleAdvice = Extract<Advice, { kind: 'counterexample' }>;

/** Builds the hints for a catalogued mistake. The first hint names the function at fault, if known. */
export function hintsForMistake(
  mistake: Omit<Mistake, 'signals'>,
  { diagnosis, others }: MistakeAdvice,
  cause?: Cause,
): HintSequence {
  const {
    id,
    title,
    hints: [question, rule, fix],
    symptom,
    why,
    source,
  } = mistake;
  const alternatives =
    others.length === 0
      ? []
      : [`If it isn't that, it may be: ${others.map((other) => `${other.title} (${other.mistake})`).join('; ')}.`];
  return {
    id,
    hints: [cause ? `${describeLocation(cause)} ${question}` : question, rule, fix],
    afterLastHint: [`In short: ${mistake.fix}`, ...alternatives],
    above: [
      `Most likely: ${title} (${id})`,
      `What points to it: ${diagnosis.signs.map(({ says, line }) => withLine(says, line)).join('; ')}.`,
    ],
    below: [
      `What is seen: ${symptom}`,
      `Why it happens: ${why}`,
      `The fix: ${mistake.fix}`,
      `Source: ${source}`,
      ...alternatives,
    ],
  };
}

/** Builds the hints for a counterexample that matches no catalogued mistake. */
export function hintsForCounterexample(
  { test, others }: CounterexampleAdvice,
  { task, tests, cause }: TaskResult,
): HintSequence {
  const separate = others.map(
    ({ title, foundIn }) =>
      `Separate finding${foundIn === undefined ? '' : `, in “${titleNamed(foundIn, tests)}”`}: ${title}.`,
  );
  return {
    id: `cause ${cause?.function ?? test.name}`,
    hints: [questionFor(test, cause), ruleFor(test, task), pointerFor(test, cause, task)],
    afterLastHint: separate,
    above: [`No catalogued mistake matches the failure in “${titleOf(test)}”.`],
    below: separate,
  };
}

function describeLocation({ function: name, line, lines }: Cause): string {
  return lines
    ? `It goes wrong in a call of ${name}; start at line ${lines[0]}.`
    : `It goes wrong in ${withLine(name, line)}.`;
}

function questionFor({ verdict, failure }: FailedTestResult, cause: Cause | undefined): string {
  const { rows, during, step, violation, summary, keyEvents, faultyEvent, stalledState } = failure;
  const code = cause?.function ?? 'your code';
  const event = keyEvents?.find(({ number }) => number !== undefined && number === faultyEvent);
  if (isEndlessLoop(failure))
    return `A loop in ${code} does not end. Which value must change for it to end, and does every iteration change it?`;
  if (isRunaway(failure))
    return `${toSentence(failure.got ?? summary)} What in ${code} starts the next attempt, and what would ever stop it?`;
  if (verdict !== 'fail') return `${toSentence(summary)} Which input or state does ${code} not expect here?`;
  if (rows)
    return `Work through the example “${during}” on paper, using only the lesson. At which step does ${code} do something else?`;
  if (violation !== undefined && step === undefined)
    return `${[violation, ...(stalledState ?? [])].map(toSentence).join(' ')} What should happen next, and which condition in ${code} prevents it?`;
  if (event) return `Look at event #${event.number}: ${event.text}. What does the lesson require of ${code} here?`;
  return `${toSentence(violation ?? summary)} Which decision of ${code} made that possible?`;
}

function ruleFor(test: FailedTestResult, task: string): string {
  const { source, verdict, failure } = test;
  const { rule, rows, summary, violation } = failure;
  const lessonPointer = `The lesson is ${taskFolder(task)}/README.md.`;
  if (isEndlessLoop(failure))
    return `Check the first and last values of the loop's range, and each path through its body. A loop cannot wait for a message, a timer or the clock: none of them advances until your function returns or awaits something from ctx. ${lessonPointer}`;
  if (isRunaway(failure))
    return `If every message or timer causes another one at once, the exchange never ends. Send when something has changed, and wait before a retry. ${lessonPointer}`;
  if (!rule || verdict !== 'fail') return `The test is “${titleOf(test)}” (${source}). ${lessonPointer}`;
  const { got, expected } = describeDifference(rows?.[0] ?? failure);
  return [
    `Rule: ${rule.name} (${rule.id}), ${rule.source}.`,
    toSentence(violation ?? summary),
    ...(expected === undefined ? [] : [toSentence(`Expected: ${expected}`)]),
    ...(got === undefined ? [] : [toSentence(`Got: ${got}`)]),
    lessonPointer,
  ].join(' ');
}

function pointerFor(
  { suite, failure: { frame, location } }: FailedTestResult,
  cause: Cause | undefined,
  task: string,
): string {
  const [mark] = frame?.marks ?? [];
  const observed = mark?.notes.length ? ` Observed there: ${mark.notes.join(', ')}.` : '';
  const fallback = location ? `line ${location.line}` : cause && withLine(cause.function, cause.line);
  const place = mark ? `line ${mark.line}, in ${mark.function}` : fallback;
  const start = place === undefined ? '' : `Start at ${place}.${observed} `;
  if (frame?.passesIf !== undefined)
    return `${start}This failure disappears if ${frame.passesIf}. That is a clue, and not necessarily the fix.`;
  const comparison =
    cause?.did === undefined || cause.should === undefined
      ? ''
      : `Your code: ${cause.did}. The reference, which is only one correct solution: ${cause.should}. `;
  return `${start}${comparison}To step through the call: npx grade debug ${shortId(task)}${suite === FUZZ_TEST.suite ? ' --fuzz' : ''}`;
}

function isRunaway({ finding }: Failure): boolean {
  return finding === 'MESSAGE-STORM' || finding === 'LIVELOCK';
}

function toSentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
