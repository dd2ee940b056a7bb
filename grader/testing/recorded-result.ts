import { outcomeOf } from '../grading/results/checkpoint-outcome.ts';
import type { TaskResult } from '../grading/results/model.ts';

/** Gives the tests of a step the outcomes that they have in a checkpoint's result. */
export function withRecorded(result: TaskResult, step: number, checkpoint: TaskResult): TaskResult {
  const tests = result.tests.map((test) => {
    const recorded = checkpoint.tests.find(({ name }) => name === test.name);
    return recorded && test.step === step ? { ...test, beforeStep: outcomeOf(recorded) } : test;
  });
  return { ...result, tests };
}
