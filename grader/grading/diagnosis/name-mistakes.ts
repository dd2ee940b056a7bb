import { attempt } from '../../explain/attempt.ts';
import type { Failure } from '../../explain/failure.ts';
import { localNameOf } from '../../explain/recorder/statements.ts';
import { behavesAsCheckpoint, hasOutcomes } from '../results/checkpoint-outcome.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import { firstOpenStep, hasCheckpoints, testsSoFar } from '../results/lesson-steps.ts';
import type { Diagnosis, TaskResult } from '../results/model.ts';
import { createComparer } from './compare-outcomes.ts';
import type { LoadedMistake } from './load-mistakes.ts';
import { nameBySignature } from './match-signatures.ts';
import type { Mistake } from './mistake.ts';
import { suggestMistakes } from './suggest-mistakes.ts';

/**
 * Names the mistakes that explain the counterexample. Signals come first, because they exist for what signatures can't
 * tell, unless a course's own signature fits. A mistake is left out if it belongs to a later step, or if the faulty
 * function or the chain speaks against it.
 */
export function nameMistakes(
  result: TaskResult,
  counterexample: FailedTestResult,
  mistakes: readonly LoadedMistake[],
): readonly Diagnosis[] {
  const { cause } = counterexample.failure;
  // Locating the faulty function is more reliable than matching symptoms. Functions that share private data can't be
  // tried alone, so any of those may be at fault.
  const suspects = cause?.isAlone ? [cause] : testsSoFar(result).flatMap(({ failure }) => failure?.cause ?? []);
  const candidates = mistakes
    .filter(({ affects }) => !cause || !affects || suspects.some((suspect) => affects.includes(suspect.function)))
    .filter((one) => mayName(one, result, counterexample.failure));
  const suggested = suggestMistakes(result, counterexample, candidates);
  const bySignals = confirmMistakes(suggested, result, counterexample, candidates);
  const bySignature = nameBySignature(result, counterexample, candidates, mistakes);
  const isAdded = candidates.some(({ id, added }) => added && id === bySignature[0]?.mistake);
  return bySignals.length > 0 && !isAdded ? bySignals : bySignature;
}

function mayName(mistake: Mistake, result: TaskResult, failure: Failure): boolean {
  const current = hasCheckpoints(result.steps) ? firstOpenStep(result) : undefined;
  if (current === undefined) return isSupported(mistake, failure);
  // The text of a later step's mistake would give that step away.
  if ((mistake.step ?? 1) > current) return false;
  // A planned mistake is code that isn't there yet, so the chain may miss it. The report needs it to introduce the step.
  const isPlanned = result.steps?.[current - 1]?.plannedMistakes?.includes(mistake.id) ?? false;
  return isPlanned || isSupported(mistake, failure);
}

/** Whether the failure's chain, if it has one, agrees with what the mistake says about the code. */
function isSupported({ affects, fitsChain }: Mistake, { cause, path }: Failure): boolean {
  const chain = path?.chain;
  if (!chain) return true;
  // A function that omits something may have no line on the chain.
  const isInvolved = (name: string): boolean =>
    name === cause?.function || chain.functions.some((one) => one === localNameOf(name));
  return (affects?.some(isInvolved) ?? true) && (!fitsChain || attempt(() => fitsChain(chain)) === true);
}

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
