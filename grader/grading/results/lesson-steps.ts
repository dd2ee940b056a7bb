import type { Priority } from '../../explain/counterexamples.ts';
import type { TaskStep } from './model.ts';

/** Returns the number of the step that introduces a function, or 0 if there is none. */
export function firstStepOf(name: string, steps: readonly TaskStep[]): number {
  return steps.findIndex(({ functions }) => functions.includes(name)) + 1;
}

/** Whether a step changes a function that an earlier step introduced. */
export function extendsFunction(step: number, steps: readonly TaskStep[]): boolean {
  return steps[step - 1]?.functions.some((name) => firstStepOf(name, steps) < step) ?? false;
}

/** Returns what decides whether a test's failure is reported before others. */
export function priorityOf(
  { name, step }: { readonly name: string; readonly step?: number | undefined },
  steps: readonly TaskStep[] = [],
): Priority {
  return { step, isExample: step !== undefined && steps[step - 1]?.example === name };
}
