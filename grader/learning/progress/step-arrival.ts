import { digestOf } from '../../harness/trace/trace.ts';
import { behavesAsCheckpoint, hasOutcomes, testsUnlikeCheckpoint } from '../../grading/results/checkpoint-outcome.ts';
import { counterexampleOf, suspectedStep } from '../../grading/results/counterexample.ts';
import { firstFailedStep, firstOpenStep, hasCheckpoints } from '../../grading/results/lesson-steps.ts';
import type { TaskProgress, TaskResult } from '../../grading/results/model.ts';
import {
  hasPlannedMistake,
  isAtRecordedTrap,
  mayBePlannedFailure,
  trapQuestionOf,
} from '../../grading/results/planned-failure.ts';
import { isNotWritten } from '../../grading/results/verdicts.ts';

/** Adds whether the current step used to pass, or is not begun. `stored` is the progress before this grading. */
export function withStepHistory(result: TaskResult, stored: TaskProgress | undefined, sourceHash = ''): TaskResult {
  // The same file fails an earlier step only with other seeds or tests, which is not the effect of an edit.
  const reachedStep = stored?.step?.reached ?? (stored?.sourceHash === sourceHash ? 0 : (stored?.step?.number ?? 0));
  // A step that stops at a stub was reset, and the learner starts it again.
  return reachedStep > (firstFailedStep(result) ?? Infinity) && counterexampleOf(result)
    ? { ...result, reachedStep }
    : withPlannedFailure(result, stored, sourceHash);
}

/**
 * A wrong attempt may fail just as no attempt does. So a step counts as not begun from the first grading that reaches it
 * until its code changes. At a trap with recorded outcomes, the file must also behave as the simple version.
 */
function withPlannedFailure(result: TaskResult, stored: TaskProgress | undefined, sourceHash = ''): TaskResult {
  if (!mayBePlannedFailure(result)) return result;
  const keys = keysOf(result, sourceHash);
  const isUnchanged = keys.some((key) => key === stored?.step?.plannedFailure);
  if (!isAtRecordedTrap(result))
    return hasArrived(result, stored) || isUnchanged ? { ...result, isPlannedFailure: true } : result;
  if (!behavesAsCheckpoint(result, stepOf(result))) return result;
  const asked = askedVersionOf(result, stored);
  if (asked !== undefined && !keys.includes(asked)) return result;
  // A learner who still has stubs has not run ahead.
  const previous = stored?.step?.number ?? 0;
  const isNew = previous === stepOf(result) - 1 || (previous < stepOf(result) && result.tests.some(isNotWritten));
  return { ...result, isPlannedFailure: true, ...(!isNew && !isUnchanged && { mayBeAttempted: true }) };
}

/**
 * Whether an early report must wait, because the remaining tests or the final diagnosis decide if its failure is
 * planned, or which step is blamed. Takes a result of `withStepHistory`.
 */
export function isPlannedUndecided(result: TaskResult, stored: TaskProgress | undefined): boolean {
  if (result.isPartial && suspectedStep(result) !== undefined) return true;
  if (result.reachedStep !== undefined) return false;
  if (isAtRecordedTrap(result)) return testsUnlikeCheckpoint(result, stepOf(result)).length === 0;
  if (!result.isPartial || result.isPlannedFailure) return false;
  return mayBePlannedFailure(result) && (stored?.step?.number ?? 0) < stepOf(result);
}

/** Returns what the next call of `withStepHistory` needs. A file that doesn't load says nothing about its steps. */
export function stepRecordOf(
  result: TaskResult,
  sourceHash = '',
  stored?: Pick<TaskProgress, 'step'>,
): Pick<TaskProgress, 'step'> {
  if (result.problem || !hasCheckpoints(result.steps)) return {};
  const [key] = keysOf(result, sourceHash);
  const planned = result.isPlannedFailure && !result.mayBeAttempted && { plannedFailure: key };
  const askedVersion = result.isPlannedFailure && isAtRecordedTrap(result) ? key : askedVersionOf(result, stored);
  // The steps before a blamed one may never have passed.
  const reached = result.reachedStep ?? (result.blamedStep && firstFailedStep(result));
  const setback = reached !== undefined && { reached };
  return {
    step: { number: stepOf(result), ...planned, ...(askedVersion !== undefined && { askedVersion }), ...setback },
  };
}

/** Returns the key of the code about which the current trap's question was asked. Other code is an attempt. */
function askedVersionOf(result: TaskResult, stored: Pick<TaskProgress, 'step'> | undefined): string | undefined {
  return stored?.step?.number === stepOf(result) ? stored.step.askedVersion : undefined;
}

function hasArrived(result: TaskResult, stored: TaskProgress | undefined): boolean {
  const [previous, current] = [stored?.step?.number, stepOf(result)];
  if (previous === current - 1) return true;
  // Without a stored step, a gain in points counts as reaching a new step.
  const isFurther = previous === undefined ? (stored?.last ?? 0) < result.points : previous < current;
  // A learner who has written several steps at once may have written this one too.
  if (hasOutcomes(result, current)) return isFurther && behavesAsCheckpoint(result, current);
  const passesNone = result.tests.every(({ step, verdict }) => step !== current || verdict !== 'pass');
  return isFurther && (hasPlannedMistake(result) || result.tests.some(isNotWritten) || passesNone);
}

function stepOf(result: TaskResult): number {
  return firstOpenStep(result) ?? (result.steps?.length ?? 0) + 1;
}

/**
 * Returns keys that change once the learner works on the step. The best is the digest of the step's code, which ignores
 * prints. The other serves if this failure, or the one whose key is stored, has no such digest.
 */
function keysOf(result: TaskResult, sourceHash: string): readonly [string, string] {
  const { during, summary, got, stepDigest } = counterexampleOf(result)?.failure ?? {};
  const fallback = trapQuestionOf(result) === undefined ? sourceHash : digestOf(JSON.stringify([during, summary, got]));
  return [stepDigest ?? fallback, fallback];
}
