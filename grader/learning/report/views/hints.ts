import { counterexampleOf, failedTestsOf } from '../../../grading/results/counterexample.ts';
import type { Task, TaskResult, TaskStep } from '../../../grading/results/model.ts';
import { placeOf } from '../../../grading/results/place.ts';
import { isBegun } from '../../../grading/results/planned-failure.ts';
import { currentStep, stepProgress } from '../../../grading/results/step-progress.ts';

export interface Hint {
  /** What it offers, such as `a question`. */
  readonly title: string;
  readonly paragraphs: readonly string[];
  /** A list that follows the paragraphs. */
  readonly items?: readonly string[];
  /** Set if the step's walkthrough follows, with the lesson's formatting. */
  readonly hasWalkthrough?: true;
}

/** Up to three increasingly specific hints for one failure. */
export interface HintSequence {
  /** Identifies the failure. Hints restart at the first one when the id changes. */
  readonly id: string;
  readonly hints: readonly Hint[];
  /** More about the mistake, shown when all hints are printed together. */
  readonly background?: readonly string[];
}

/** Returns the heading of the hint at `index`, such as `Hint 1 of 3: a question`. */
export function hintHeading({ hints }: HintSequence, index: number): string {
  return `Hint ${index + 1} of ${hints.length}: ${hints[index]?.title ?? ''}`;
}

export interface HintedStep {
  /** 1-based. */
  readonly number: number;
  readonly title: string;
}

/**
 * Returns the step whose walkthrough the hints offer: the one whose code is wrong, or without a failure the first
 * unwritten one. Returns undefined if that step is unknown, or if its walkthrough would undo a later step.
 */
export function hintedStep(result: TaskResult, { manifest: { steps = [] } }: Task): HintedStep | undefined {
  if (result.problem) return undefined;
  const test = counterexampleOf(result);
  const current = result.blamedStep ?? test?.step ?? currentStep(stepProgress(result))?.number;
  if (current === undefined) return undefined;
  const number = test ? faultyStep(result, steps, current) : current;
  if (number === undefined) return undefined;
  const title = result.steps?.[number - 1]?.title;
  // A stored result may be older than an update that renumbered the steps.
  return title !== undefined && title === steps[number - 1]?.title ? { number, title } : undefined;
}

function faultyStep(result: TaskResult, steps: readonly TaskStep[], current: number): number | undefined {
  const numbers = steps.map((_, i) => i + 1);
  const begun = numbers.filter((step) => step <= current || isBegun(result, step));
  const successorsOf = (step: number): readonly number[] =>
    begun.filter((later) => steps[later - 1]?.replaces?.includes(step));
  const isInEffect = (step: number): boolean => successorsOf(step).length === 0;

  const name = result.isPlannedFailure ? undefined : placeOf(result)?.function;
  const authors = numbers.slice(0, current).filter((step) => steps[step - 1]?.functions.some((one) => one === name));
  // If the current step leaves the faulty function alone, any of the steps that wrote it may be wrong.
  if (authors.length > 0 && !authors.includes(current)) return onlyOne(authors.filter(isInEffect));
  if (isInEffect(current)) return current;
  // A later step has changed only a part of the code, so it needs a like failure of its own.
  return onlyOne(successorsOf(current).filter((step) => isInEffect(step) && failsAlike(result, step)));
}

/** Whether an example of a step gets the same thing wrong as the counterexample. */
function failsAlike(result: TaskResult, step: number): boolean {
  const shown = counterexampleOf(result)?.failure.rows?.[0]?.mismatch;
  const rows = failedTestsOf(result).flatMap((test) => (test.step === step ? (test.failure.rows ?? []) : []));
  return (
    shown !== undefined && rows.some(({ mismatch }) => mismatch?.kind === shown.kind && mismatch.field === shown.field)
  );
}

function onlyOne(steps: readonly number[]): number | undefined {
  return steps.length === 1 ? steps[0] : undefined;
}
