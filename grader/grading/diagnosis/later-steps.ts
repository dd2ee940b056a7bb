import { maskComments } from '../../base/source/mask-comments.ts';
import { counterexampleOf, suspectedStep } from '../results/counterexample.ts';
import { isFailed, firstOpenStep, hasCheckpoints, firstStepOf } from '../results/lesson-steps.ts';
import type { TaskResult, TaskStep } from '../results/model.ts';
import { bestMatchOf } from '../results/planned-failure.ts';
import type { LoadedMistake } from './load-mistakes.ts';
import type { Mistake } from './mistake.ts';
import { nameMistakes } from './name-mistakes.ts';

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

/** While the current step is unwritten, returns the first later step that is evidently written and fails an example. */
export function findFailingLaterStep(
  result: TaskResult,
  mistakes: readonly LoadedMistake[],
  source: string | undefined,
): number | undefined {
  const { steps = [] } = result;
  const current = firstOpenStep(result);
  if (current === undefined || result.problem || !hasCheckpoints(steps) || counterexampleOf(result)) return undefined;
  const isWrittenWrongly = ({ functions, plannedMistakes = [] }: TaskStep, number: number): boolean => {
    const tests = result.tests.filter(({ step, suite, added }) => step === number && suite === 'unit' && !added);
    const shown = counterexampleOf({ ...result, tests });
    if (!shown) return false;
    const introduced = functions.filter((name) => firstStepOf(name, steps) === number);
    if (introduced.length > 0) return source !== undefined && !introduced.some((name) => hasStub(source, name));
    // A step that changes earlier code also fails before it is begun. Only a mistake that the lesson didn't plan shows an attempt.
    const own = mistakes.filter(({ step }) => step === number);
    const found = nameMistakes({ ...result, tests }, shown, own);
    return found.length > 0 && !found.some(({ mistake }) => plannedMistakes.includes(mistake));
  };
  const index = steps.findIndex((step, i) => i + 1 > current && isWrittenWrongly(step, i + 1));
  return index < 0 ? undefined : index + 1;
}

function hasStub(source: string, name: string): boolean {
  return [...maskComments(source).matchAll(/\bnotWritten\(\s*['"`]([\w$.]+)/g)].some(([, stub]) => stub === name);
}
