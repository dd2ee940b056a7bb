import { counterexampleOf } from '../results/counterexample.ts';
import { firstOpenStep, hasCheckpoints } from '../results/current-step.ts';
import { firstStepOf } from '../results/lesson-steps.ts';
import type { TaskResult, TaskStep } from '../results/model.ts';
import { maskComments } from '../../base/source/mask-comments.ts';
import type { LoadedMistake } from './load-mistakes.ts';
import { nameMistakes } from './name-mistakes.ts';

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
