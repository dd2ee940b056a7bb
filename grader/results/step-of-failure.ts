import type { Priority } from '../harness/localize/counterexamples.ts';
import type { FailureFacts } from '../harness/localize/findings.ts';
import type { TaskStep } from './model.ts';
import { hasCheckpoints } from './current-step.ts';

/** Returns the step that a failure belongs to: the test's, or without checkpoints a later one that introduces the faulty function. */
export function stepOfFailure(
  { step, failure }: { readonly step?: number | undefined; readonly failure?: FailureFacts | undefined },
  steps: readonly TaskStep[] = [],
): number | undefined {
  if (hasCheckpoints(steps)) return step;
  const cause = failure?.cause?.isAlone ? failure.cause.function : '';
  return step && Math.max(step, firstStepOf(cause, steps));
}

/** Returns the number of the step that introduces a function, or 0 if there is none. */
export function firstStepOf(name: string, steps: readonly TaskStep[]): number {
  return steps.findIndex(({ functions }) => functions.includes(name)) + 1;
}

/** Whether a step only changes functions that earlier steps introduced. */
export function isRevisionStep(step: number, steps: readonly TaskStep[]): boolean {
  return steps[step - 1]?.functions.every((name) => firstStepOf(name, steps) < step) ?? false;
}

/** Returns what decides whether a test's failure is reported before others. */
export function priorityOf(
  test: { readonly name: string; readonly step?: number | undefined; readonly failure?: FailureFacts | undefined },
  steps: readonly TaskStep[] = [],
): Priority {
  const step = stepOfFailure(test, steps);
  return { step, isExample: step !== undefined && steps[step - 1]?.example === test.name };
}
