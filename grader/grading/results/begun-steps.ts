import { gainsOverCheckpoint } from './checkpoint-outcome.ts';
import type { TaskResult } from './model.ts';
import { stepProgress } from './step-progress.ts';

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
