import { counterexampleOf } from '../../results/counterexample.ts';
import type { Task, TaskResult } from '../../results/model.ts';
import { placeOf } from '../../results/place.ts';
import { currentStep, stepProgress } from '../../results/step-progress.ts';

export interface HintedStep {
  /** 1-based. */
  readonly number: number;
  readonly title: string;
}

/**
 * Returns the step that the hints are about: the counterexample's, or without a failure the first unwritten one. If the
 * faulty function is proven, and that step leaves it alone, it is the last earlier step that works on the function.
 */
export function hintedStep(result: TaskResult, { manifest }: Task): HintedStep | undefined {
  if (result.problem) return undefined;
  const current = result.blamedStep ?? counterexampleOf(result)?.step ?? currentStep(stepProgress(result))?.number;
  if (current === undefined) return undefined;
  const name = result.isPlannedFailure ? undefined : placeOf(result)?.function;
  const steps = (result.steps ?? []).slice(0, current);
  const number = steps.findLastIndex(({ functions }) => functions.some((one) => one === name)) + 1 || current;
  const title = result.steps?.[number - 1]?.title;
  // A stored result may be older than an update that renumbered the steps.
  return title !== undefined && title === manifest.steps?.[number - 1]?.title ? { number, title } : undefined;
}
