import { counterexampleOf } from '../../results/counterexample.ts';
import type { Task, TaskResult } from '../../results/model.ts';
import { currentStep, stepProgress } from '../../results/step-progress.ts';

export interface HintedStep {
  /** 1-based. */
  readonly number: number;
  readonly title: string;
}

/** Returns the step that the hints are about: the counterexample's, or without a failure the first unwritten one. */
export function hintedStep(result: TaskResult, { manifest }: Task): HintedStep | undefined {
  if (result.problem) return undefined;
  const number = result.blamedStep ?? counterexampleOf(result)?.step ?? currentStep(stepProgress(result))?.number;
  if (number === undefined) return undefined;
  const title = result.steps?.[number - 1]?.title;
  // A stored result may be older than an update that renumbered the steps.
  return title !== undefined && title === manifest.steps?.[number - 1]?.title ? { number, title } : undefined;
}
