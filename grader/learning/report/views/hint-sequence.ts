import { endSentence, capitalize } from '../../../base/text/grammar.ts';
import type { Failure } from '../../../explain/failure.ts';
import type { Contrast } from '../../../explain/findings.ts';
import type { Advice } from '../../../grading/diagnosis/advice.ts';
import type { Catalogue } from '../../../grading/diagnosis/load-mistakes.ts';
import type { Mistake } from '../../../grading/diagnosis/mistake.ts';
import { mistakesToCheck } from '../../../grading/diagnosis/mistakes-to-check.ts';
import { counterexampleOf, identifyFailure, type FailedTestResult } from '../../../grading/results/counterexample.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { causingTypeErrorOf } from '../../../grading/results/type-errors.ts';
import { isEndlessLoop } from '../../../harness/cluster/code-error.ts';
import type { WrongFact } from '../../../harness/trace/wrong-fact.ts';
import { hintSequenceId } from '../../progress/hint-level.ts';
import { pathContextOf } from './failure/code-view.ts';
import { citationOf } from './failure/headline.ts';
import type { Hint, HintSequence } from './hints.ts';
import { describeTime } from './failure/path-view.ts';
import { withoutAnswer } from './planned-view.ts';
import { terminalPointers, type PointersFor } from './failure/pointers.ts';
import { TEXT, walkthroughTitle } from './shared-texts.ts';
import { hintsForSlip } from './slip-hints.ts';
import { hintForTypeError } from './type-errors-view.ts';
import { withLine } from './failure/fault-place.ts';

/* A hint says only what the failure's screen doesn't. A level that has nothing to add is left out. */

/** What the hints take from the task, and from the place where they are shown. */
export interface HintSources {
  readonly catalogue: Catalogue;
  /** The number of the `hintedStep`, if this edition has its walkthrough. */
  readonly walkthroughStep?: number | undefined;
  readonly pointersFor?: PointersFor;
}

type HintedAdvice = Extract<Advice, { kind: 'mistake' | 'counterexample' }>;
type UnnumberedHints = Omit<HintSequence, 'id'>;

const CORRECT_SOLUTION = 'what a correct solution does';
const ENDLESS_LOOP_RULE =
  'Every path through a loop must bring it closer to its end. A loop cannot wait for a message, a timer or the clock: none of them advances until your function returns or awaits something from ctx.';

/** Chooses the hints for a failed result. Returns undefined if the catalogue lacks the diagnosed mistake. */
export function hintsFor(result: TaskResult, advice: HintedAdvice, sources: HintSources): HintSequence | undefined {
  const hints = chooseHints(result, advice, sources);
  return hints && { ...hints, id: sequenceIdOf(result, hints) };
}

function chooseHints(result: TaskResult, advice: HintedAdvice, sources: HintSources): UnnumberedHints | undefined {
  const typeError = hintForTypeError(result);
  const hints = typeError ? [typeError] : hintsForSlip(result);
  if (hints) return { hints };
  if (advice.kind === 'counterexample') return { hints: hintsWithoutMistake(result, advice, sources) };
  const mistake = sources.catalogue.mistakes.find(({ id }) => id === advice.diagnosis.mistake);
  return mistake && hintsForMistake(mistake, advice, result, sources);
}

/** Another wrong value or another diagnosis is a new failure, even in the same example or run. */
function sequenceIdOf(result: TaskResult, { hints }: UnnumberedHints): string {
  const test = counterexampleOf(result);
  const { wrong, rows, path } = test?.failure ?? {};
  const typeError = causingTypeErrorOf(result);
  return hintSequenceId(result.diagnoses?.[0]?.mistake, [
    test && [identifyFailure(test, result.cause), test.name, rows?.[0]?.mismatch ?? wrong?.kind],
    [path?.slip?.kind, path?.slip?.code, typeError?.kind, typeError?.functions],
    hints.map(({ title }) => title),
  ]);
}

function hintsForMistake(
  mistake: Mistake,
  { diagnosis, others }: Extract<Advice, { kind: 'mistake' }>,
  result: TaskResult,
  sources: HintSources,
): UnnumberedHints {
  const { id, title, hints: [question, rule] = [], symptom, why, source } = mistake;
  const test = counterexampleOf(result);
  const isWithheld = isAnswerWithheld(result);
  // An example's screen has the mistake's name, the rule, and the reason for the expected value.
  const isExplained = !isWithheld && test?.failure.kind === 'row' && citationOf(test) !== undefined;
  const explanation = [
    result.isPlannedFailure && `${TEXT.mostLikely}: ${title}.`,
    test && describeComparison(test.failure, result.isPlannedFailure),
    !isExplained && rule,
  ].filter((text) => typeof text === 'string');
  const rivals = sources.catalogue.mistakes.filter((one) => others.some((other) => other.mistake === one.id));
  const fixes = [fixOf(mistake, test), ...rivals.map((one) => describeRival(one, test))];
  const hints = [
    { title: 'a question', paragraphs: isWithheld && question !== undefined ? [question] : [] },
    { title: isExplained || rule === undefined ? CORRECT_SOLUTION : 'the rule', paragraphs: explanation },
    { title: 'the fix', paragraphs: fixes.filter((text) => text !== undefined) },
  ].filter(({ paragraphs }) => paragraphs.length > 0);
  return {
    hints: hints.length > 0 ? hints : [{ title: 'the likely mistake', paragraphs: [asSentence(title)] }],
    background: [
      isExplained && rule && `The rule: ${rule}`,
      `What points to this mistake (${id}): ${diagnosis.signals.map(({ says, line }) => withLine(says, line)).join('; ')}.`,
      symptom && `A typical symptom: ${symptom}`,
      why && `A common reason: ${why}`,
      source && `Source: ${source}`,
    ].filter((text) => typeof text === 'string'),
  };
}

/** Prefers the fix for the function that is proven faulty. */
function fixOf({ fixes = {}, hints, fix }: Mistake, test: FailedTestResult | undefined): string | undefined {
  const name = test?.failure.place?.function;
  return (name !== undefined && Object.hasOwn(fixes, name) ? fixes[name] : undefined) ?? hints?.[2] ?? fix;
}

function describeRival(mistake: Mistake, test: FailedTestResult | undefined): string {
  return `If it isn't that, it may be that ${mistake.title}. ${fixOf(mistake, test) ?? ''}`.trimEnd();
}

function hintsWithoutMistake(
  result: TaskResult,
  { test }: Extract<Advice, { kind: 'counterexample' }>,
  { catalogue, walkthroughStep, pointersFor = terminalPointers }: HintSources,
): readonly Hint[] {
  const correct = describeCorrectSolution(result, test);
  // A step that is not begun has no mistake yet.
  const items = isAnswerWithheld(result) ? [] : mistakesToCheck(result, test, catalogue.checklist).map(asSentence);
  const hints: Hint[] = [];
  if (correct.length > 0) hints.push({ title: CORRECT_SOLUTION, paragraphs: correct });
  if (items.length > 0) hints.push({ title: 'things to check', paragraphs: [introduceMistakes(items.length)], items });
  if (walkthroughStep !== undefined) hints.push(walkthroughHint(walkthroughStep));
  if (hints.length > 0) return hints;
  const lesson = `${test.step ? `step ${test.step} of ` : ''}${pointersFor(result.task, test.suite).lesson}`;
  const text = `The grader knows no more about this failure than it has shown. The requirements are in ${lesson}`;
  return [{ title: 'what to read', paragraphs: [text] }];
}

function walkthroughHint(step: number): Hint {
  return { title: walkthroughTitle(step), paragraphs: [], hasWalkthrough: true };
}

function describeCorrectSolution(result: TaskResult, test: FailedTestResult): readonly string[] {
  if (isEndlessLoop(test.failure)) return [ENDLESS_LOOP_RULE];
  const rule = isAnswerWithheld(result) ? citationOf(test) : undefined;
  return [describeComparison(test.failure, result.isPlannedFailure), rule && `Rule: ${rule}`].filter(
    (text) => text !== undefined,
  );
}

/** The screen of a planned failure names neither the mistake nor the rule. */
function isAnswerWithheld(result: TaskResult): boolean {
  return withoutAnswer(result).isPlannedFailure ?? false;
}

function introduceMistakes(count: number): string {
  return count === 1
    ? "This common mistake can cause such a failure. The grader can't tell whether your code has it, so check:"
    : "These common mistakes can cause such a failure. The grader can't tell whether your code has one, so check:";
}

/** A name from code, or a variable such as `f`, keeps its case. */
function asSentence(title: string): string {
  return endSentence(title.replace(/^(?:a(?= )|[a-z](?=[a-z'’-]+[ ,]))/, (first) => first.toUpperCase()));
}

const LENGTH_MAX: Readonly<Record<Contrast['about'], number>> = { state: 50, result: 50, effect: 90 };
/** An object literal, a nested field path or an abbreviated value, which a learner would have to decode. */
const RAW_VALUE = /…|\{\w+: |\]\.\w+\./;

/**
 * Compares the call that a trial has replaced with the reference's. Returns undefined if the screen has the difference
 * already, or if it can't be said in a short sentence.
 */
export function describeComparison(failure: Failure, isPlanned = false): string | undefined {
  const { place, cause, error } = failure;
  // Among the reference's functions, the code may throw another error than the learner sees.
  if (place?.proof !== 'trial' || !cause || error) return undefined;
  const { rename, hasNumberedCalls } = pathContextOf(failure);
  const timeOf = (number: number | undefined): string => {
    const time = describeTime(number, place.node, hasNumberedCalls);
    return time ? `in ${time}` : 'here';
  };
  if (cause.isWait)
    return `Your ${cause.function} waits for a write ${timeOf(cause.call?.number)}, and other events are handled meanwhile. If the write took no time, this run would pass.`;
  // The reference can't use the submission's private data, so it may do less than a correct function would.
  // A planned failure is known to come from what the step adds.
  if (place.readsEarlierData && !isPlanned) return undefined;
  const contrast = neededContrasts(failure)
    .map((one) => ({ ...one, did: rename(one.did), should: rename(one.should) }))
    .find(({ about, did, should }) => [did, should].every((text) => isPlain(text, about)));
  if (!contrast || place.kind !== 'call') return undefined;
  const { about, did, should } = contrast;
  const time = timeOf(place.node === undefined ? cause.callNumber : cause.eventNumber);
  const opening = capitalize(time);
  const withCorrect = `${opening}, with a correct ${cause.function},`;
  if (about === 'state') return `${withCorrect} ${should}. With yours, ${did}.`;
  // The function may only have returned a value, on which the node then acts.
  if (about === 'effect' && place.node !== undefined)
    return `${withCorrect} ${place.node} ${should}. With yours, it ${did}.`;
  return `${opening}, a correct ${cause.function} ${should}. Yours ${did}.`;
}

function isPlain(text: string, about: Contrast['about']): boolean {
  return text.length <= LENGTH_MAX[about] && !RAW_VALUE.test(text);
}

/** The reference may do more than is required. So if some differences are about the wrong fact, the others are left out. */
function neededContrasts({ cause, wrong, rows, example = [] }: Failure): readonly Contrast[] {
  const { contrasts = [], callNumber } = cause ?? {};
  const needed = contrasts.filter((contrast) => wrong && isAbout(contrast, wrong));
  if (needed.length === 0) return contrasts;
  // An example's headline has both values of the call that was checked.
  const lastLine = example.findLast(({ call }) => call !== undefined);
  const checkedCall = wrong?.call ?? lastLine?.lastCall ?? lastLine?.call;
  const isInHeadline = rows !== undefined && (checkedCall === undefined || callNumber === checkedCall);
  return isInHeadline ? [] : needed;
}

function isAbout({ about, fields }: Contrast, fact: WrongFact): boolean {
  if (fact.kind === 'throw') return false;
  if (fact.kind === 'result') return about === 'result';
  const isPersist = fact.kind === 'disk' || ('action' in fact && fact.action.kind === 'persist');
  if (about === 'effect') return isPersist ? fields.includes('disk') : 'action' in fact;
  return about === 'state' && 'path' in fact && fields.includes(String(fact.path[0]));
}
