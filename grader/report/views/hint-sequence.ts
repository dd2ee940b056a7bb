import type { Advice } from '../../diagnosis/advice.ts';
import type { Mistake } from '../../diagnosis/mistake.ts';
import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import { counterexampleOf, type FailedTestResult } from '../../results/counterexample.ts';
import { identifyFailure } from '../../results/identify-failure.ts';
import type { Diagnosis, TaskResult } from '../../results/model.ts';
import { titleNamed, titleOf } from '../../results/test-title.ts';
import type { HintSequence } from './hints.ts';
import { describePlace } from './place-hint.ts';
import { terminalPointers, type Pointers, type PointersFor } from './pointers.ts';
import { questionFor } from './question-hint.ts';
import { hintsForSlip } from './slip-hints.ts';
import { hintsForTypeError } from './type-error-hints.ts';
import { withLine } from './with-line.ts';

/** What the hints take from the task, and from the place where they are shown. */
export interface HintSources {
  readonly loadMistakes: () => Promise<readonly Omit<Mistake, 'signals'>[]>;
  /** The number of the `hintedStep`, if this edition has its walkthrough. */
  readonly walkthroughStep?: number | undefined;
  readonly pointersFor?: PointersFor;
}

type MistakeAdvice = Extract<Advice, { kind: 'mistake' }>;
type CounterexampleAdvice = Extract<Advice, { kind: 'counterexample' }>;
type LastHint = readonly [title: HintSequence['lastTitle'], text: string];

const ENDLESS_LOOP_FIX =
  'Make every path through the loop bring it closer to its end. A loop cannot wait for a message, a timer or the clock: none of them advances until your function returns or awaits something from ctx.';

/** Chooses the hints for a failed result. Returns undefined if `loadMistakes` lacks the diagnosed mistake. */
export async function hintsFor(
  result: TaskResult,
  advice: MistakeAdvice | CounterexampleAdvice,
  sources: HintSources,
): Promise<HintSequence | undefined> {
  const forSlipOrTypeError = hintsForSlip(result) ?? hintsForTypeError(result);
  if (forSlipOrTypeError) return forSlipOrTypeError;
  if (advice.kind === 'counterexample') return hintsForCounterexample(advice, result, sources);
  const mistake = (await sources.loadMistakes()).find(({ id }) => id === advice.diagnosis.mistake);
  return mistake && hintsForMistake(mistake, advice, result, sources);
}

/** Builds the hints for a catalogued mistake. Its fix is the last hint only if one of its functions, or the mistake itself, is proven. */
export function hintsForMistake(
  mistake: Omit<Mistake, 'signals'>,
  { diagnosis, others }: MistakeAdvice,
  result: TaskResult,
  { walkthroughStep, pointersFor = terminalPointers }: Omit<HintSources, 'loadMistakes'> = {},
): HintSequence {
  const { id, title, hints, affects, fixes = {}, symptom, why, source } = mistake;
  const [question, rule, fix] = hints;
  const test = counterexampleOf(result);
  const name = test?.failure.place?.function;
  const isProven = name !== undefined && (affects?.includes(name) ?? true);
  const ownFix = isProven && Object.hasOwn(fixes, name) ? fixes[name] : undefined;
  const walkthrough = isProven || test?.failure.finding === id ? undefined : walkthroughHint(walkthroughStep);
  const [lastTitle, last]: LastHint = walkthrough ?? ['the fix', ownFix ?? fix];
  const place = test && describePlace(test, result, pointersFor(result.task, test.suite));
  const alternatives = describeOtherMistakes(others, result);
  return {
    id: JSON.stringify([id, test?.name]),
    hints: [
      // The report of a planned failure leaves the name to the first hint.
      result.isPlannedFailure ? `Most likely: ${title}. ${question}` : question,
      (test?.failure.place ? [place, rule] : [rule, place]).filter(Boolean).join('\n'),
      last,
    ],
    secondTitle: test?.failure.place ? 'the place and the rule' : 'the rule',
    lastTitle,
    afterLastHint: [...(ownFix === undefined ? [`In short: ${mistake.fix}`] : []), ...alternatives],
    ...(ownFix === undefined && { hasShortFix: true }),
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
  { walkthroughStep, pointersFor = terminalPointers }: Omit<HintSources, 'loadMistakes'> = {},
): HintSequence {
  const { failure } = test;
  const pointers = pointersFor(result.task, test.suite);
  const [lastTitle, last]: LastHint = isEndlessLoop(failure)
    ? ['what to change', ENDLESS_LOOP_FIX]
    : (walkthroughHint(walkthroughStep) ?? ['what to do next', nextActionFor(test, pointers)]);
  const separate = describeOtherMistakes(others, result);
  return {
    id: identifyFailure(test, result.cause),
    hints: [
      questionFor(test),
      [describePlace(test, result, pointers), ...describeUnconfirmed(result)].join('\n'),
      last,
    ],
    secondTitle: failure.place ? 'the place' : 'where to look',
    lastTitle,
    afterLastHint: separate,
    above: [
      `No catalogued mistake ${result.unconfirmedMistakes ? 'is confirmed by' : 'matches'} the failure in “${titleOf(test)}”.`,
    ],
    below: separate,
  };
}

function describeUnconfirmed({ unconfirmedMistakes = [] }: TaskResult): readonly string[] {
  const titles = unconfirmedMistakes.map(({ title }) => title).join('; ');
  return titles === '' ? [] : [`Common mistakes to check for, which your code may not have: ${titles}.`];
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

function walkthroughHint(step: number | undefined): LastHint | undefined {
  return step === undefined
    ? undefined
    : ['the walkthrough', `Compare your code with the walkthrough of step ${step}.`];
}

function nextActionFor({ step }: FailedTestResult, { lesson }: Pointers): string {
  return `Work through this case on paper, following ${step ? `step ${step} of ` : ''}${lesson}`;
}
