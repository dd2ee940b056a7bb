import type { FailureFacts } from '../harness/localize/findings.ts';
import type { TaskStep } from './model.ts';

/** Returns the step that a failure belongs to: the test's step, or the later step that introduces the faulty function. */
export function stepOfFailure(
  { step, failure }: { readonly step?: number | undefined; readonly failure?: FailureFacts | undefined },
  steps: readonly TaskStep[] = [],
): number | undefined {
  const cause = failure?.cause?.isAlone ? failure.cause.function : '';
  return step && Math.max(step, firstStepOf(cause, steps));
}

/** Returns the number of the step that introduces a function, or 0 if there is none. */
export function firstStepOf(name: string, steps: readonly TaskStep[]): number {
  return steps.findIndex(({ functions }) => functions.includes(name)) + 1;
}
