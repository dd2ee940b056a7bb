import { counterexampleOf, suspectedStep } from '../results/counterexample.ts';
import { isFailed } from '../results/current-step.ts';
import type { TaskResult } from '../results/model.ts';
import { bestMatchOf } from '../results/planned-failure.ts';
import type { Mistake } from './mistake.ts';

/** Blames the suspected step if it also fails a test of its own, and nothing suggests a bug of an earlier step. */
export function withBlamedStep(result: TaskResult, mistakes: readonly Pick<Mistake, 'id' | 'step'>[]): TaskResult {
  const step = suspectedStep(result);
  if (step === undefined) return result;
  const symptom = counterexampleOf(result)?.failure.laterCode?.symptom;
  const isEarlier = (one: { readonly step?: number | undefined }): boolean => (one.step ?? Infinity) < step;
  const earlierTests = result.tests.filter(isEarlier);
  const doubts = [
    earlierTests.some(({ verdict, failure }) => verdict !== 'pass' && failure?.laterCode?.step !== step),
    !result.tests.some((test) => test.step === step && isFailed(test)),
    mistakes.some((mistake) => mistake.id === bestMatchOf(result) && isEarlier(mistake)),
    // A leader's first heartbeat may bring a no-op, so the code may just throw at every heartbeat.
    symptom?.kind === 'throws-on-entries' && earlierTests.every(isFailed),
  ];
  return doubts.includes(true) ? result : { ...result, blamedStep: step };
}
