import { behavesAsCheckpoint, hasOutcomes } from '../results/checkpoint-outcome.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import type { Diagnosis, TaskResult } from '../results/model.ts';
import { createComparer } from './compare-outcomes.ts';
import type { LoadedMistake } from './load-mistakes.ts';

type RecordedMistake = Pick<LoadedMistake, 'id' | 'outcomes'>;

/**
 * Returns those of the mistakes that signals suggest which are confirmed. Many signals only say that some row or test
 * failed, which other bugs cause too. So the file must also fail as one of the mistake's mutants does.
 */
export function confirmMistakes(
  suggested: readonly Diagnosis[],
  result: TaskResult,
  counterexample: FailedTestResult,
  mistakes: readonly RecordedMistake[],
): readonly Diagnosis[] {
  if (suggested.length === 0) return [];
  const { compareWith } = createComparer(result, counterexample);
  const isConfirmed = ({ mistake, signals }: Diagnosis): boolean => {
    const outcomes = mistakes.find(({ id }) => id === mistake)?.outcomes;
    // A shared mistake has no record, a course's need not have one, and no shipped record has a course's tests.
    if (!outcomes || counterexample.added) return true;
    // A trace signal has observed the mistake itself, and some forms of it fail no row.
    if (counterexample.failure.kind !== 'row' && signals.some(({ kind }) => kind === 'trace')) return true;
    return (
      isLeftByCheckpoint(mistake, result, counterexample) ||
      outcomes.map(compareWith).some((one) => one && (one.fitsShown || counterexample.failure.kind !== 'row'))
    );
  };
  return suggested.filter(isConfirmed);
}

/** The previous step's checkpoint has this step's planned mistakes, so it serves as one more mutant of them. */
function isLeftByCheckpoint(mistake: string, result: TaskResult, { step = 0 }: FailedTestResult): boolean {
  const isPlanned = result.steps?.[step - 1]?.plannedMistakes?.includes(mistake) ?? false;
  return isPlanned && (!hasOutcomes(result, step) || behavesAsCheckpoint(result, step));
}
