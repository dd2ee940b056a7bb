import { hasOutcomes, gainsOverCheckpoint } from './checkpoint-outcome.ts';
import { counterexampleOf } from './counterexample.ts';
import { firstOpenStep, extendsFunction, firstStepOf } from './lesson-steps.ts';
import type { TaskResult, TaskStep } from './model.ts';
import { stepProgress } from './step-progress.ts';
import { causingTypeErrorOf } from './type-errors.ts';

/**
 * Whether the counterexample could come from a correct file in which the current step is not begun. That happens only
 * if the step extends an existing function, because a new function is a stub.
 */
export function mayBePlannedFailure(result: TaskResult): boolean {
  if (result.blamedStep !== undefined) return false;
  const { steps = [], tests } = result;
  const number = firstOpenStep(result) ?? 0;
  const step = steps[number - 1];
  const shown = counterexampleOf(result);
  if (!step?.hasCheckpoint || !shown || causingTypeErrorOf(result) || isRewritten(result, number)) return false;
  // The simple version has no slip, so one that fails the trap's example comes from an attempt or from another bug.
  if (step.question !== undefined && step.plannedMistakes?.length && shown.failure.path?.slip) return false;
  if (bestMatchOf(result) !== undefined && !hasPlannedMistake(result)) return false;
  const introduced = step.functions.filter((name) => firstStepOf(name, steps) === number);
  const hasStub = tests.some(({ failure }) => introduced.includes(failure?.unwritten ?? ''));
  if (!extendsFunction(number, steps) || (introduced.length > 0 && !hasStub)) return false;
  return shown.verdict === 'fail' && (step.question === undefined || shown.name === step.example);
}

/** Returns the id of the most likely mistake. An unconfirmed one says nothing of whether a step is begun. */
export function bestMatchOf({ diagnoses }: TaskResult): string | undefined {
  return diagnoses?.[0]?.mistake;
}

/** Whether the mistake that fits best is one that the lesson leaves in the code until the current step. */
export function hasPlannedMistake(result: TaskResult): boolean {
  const planned = openStepOf(result)?.plannedMistakes ?? [];
  return planned.includes(bestMatchOf(result) ?? '');
}

/** Whether the current step is a trap whose simple version can be recognized by its behaviour. */
export function isAtRecordedTrap(result: TaskResult): boolean {
  return trapQuestionOf(result) !== undefined && hasOutcomes(result, firstOpenStep(result) ?? 0);
}

/** Returns the lesson's question if the current step is a trap. */
export function trapQuestionOf(result: TaskResult): string | undefined {
  return openStepOf(result)?.question;
}

function openStepOf(result: TaskResult): TaskStep | undefined {
  return result.steps?.[(firstOpenStep(result) ?? 0) - 1];
}

/** Whether the learner has worked on a step after the current one. */
export function isBegun(result: TaskResult, step: number): boolean {
  const remaining = stepProgress(result).slice(step - 1);
  if (step <= (result.reachedStep ?? 0) || remaining[0]?.status === 'passed') return true;
  const [own = 0, ...later] = remaining.map(({ number }) => gainsOverCheckpoint(result, number));
  const passesExample = result.tests.some(({ name, verdict }) => name === remaining[0]?.example && verdict === 'pass');
  // One test may end better by accident, unless the lesson has chosen it to show what the step changes.
  return own > 1 || (own === 1 && (passesExample || later.some((gains) => gains > 0)));
}

/** Whether the learner has begun a later step that rewrites this step's code. This step is then attempted, however it fails. */
export function isRewritten(result: TaskResult, step: number): boolean {
  return (result.steps ?? []).some(({ replaces }, i) => replaces?.includes(step) && isBegun(result, i + 1));
}
