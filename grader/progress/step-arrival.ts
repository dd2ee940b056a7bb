import { digestOf } from '../harness/trace/trace.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import { firstOpenStep, hasCheckpoints } from '../results/current-step.ts';
import type { TaskProgress, TaskResult } from '../results/model.ts';
import { hasPlannedMistake, mayBePlannedFailure, trapQuestionOf } from '../results/planned-failure.ts';
import { isNotWritten } from '../results/is-not-written.ts';

/**
 * A file can't tell a step that is not begun from one that is wrong. So its failure counts as planned in the first
 * grading that reaches the step, and until the learner works on it.
 */
export function withPlannedFailure(result: TaskResult, stored: TaskProgress | undefined, sourceHash = ''): TaskResult {
  if (!mayBePlannedFailure(result)) return result;
  const isUnchanged = stored?.step?.plannedFailure === identifyFailure(result, sourceHash);
  return hasArrived(result, stored) || isUnchanged ? { ...result, isPlannedFailure: true } : result;
}

/** Returns what the next call of `withPlannedFailure` needs. A file that doesn't load says nothing about its steps. */
export function stepRecordOf(result: TaskResult, sourceHash = ''): Pick<TaskProgress, 'step'> {
  if (result.problem || !hasCheckpoints(result.steps)) return {};
  const planned = result.isPlannedFailure && { plannedFailure: identifyFailure(result, sourceHash) };
  return { step: { number: stepOf(result), ...planned } };
}

function hasArrived(result: TaskResult, stored: TaskProgress | undefined): boolean {
  const [previous, current] = [stored?.step?.number, stepOf(result)];
  if (previous === current - 1) return true;
  // Earlier versions stored no step. There, only a gain in points suggests a new one.
  const isFurther = previous === undefined ? (stored?.last ?? 0) < result.points : previous < current;
  // A learner who has written several steps at once may have written this one too.
  const passesNone = result.tests.every(({ step, verdict }) => step !== current || verdict !== 'pass');
  return isFurther && (hasPlannedMistake(result) || result.tests.some(isNotWritten) || passesNone);
}

function stepOf(result: TaskResult): number {
  return firstOpenStep(result) ?? (result.steps?.length ?? 0) + 1;
}

/** Any edit begins an ordinary step. A trap keeps its answer while the run stays the same, so that adding a print is safe. */
function identifyFailure(result: TaskResult, sourceHash: string): string {
  if (trapQuestionOf(result) === undefined) return sourceHash;
  const { during, summary, got } = counterexampleOf(result)?.failure ?? {};
  return digestOf(JSON.stringify([during, summary, got]));
}
