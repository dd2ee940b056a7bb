import { attempt } from '../../explain/attempt.ts';
import { localNameOf } from '../../explain/recorder/statements.ts';
import type { Failure } from '../../explain/failure.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import { firstOpenStep, hasCheckpoints, testsSoFar } from '../results/current-step.ts';
import type { Diagnosis, TaskResult } from '../results/model.ts';
import { confirmMistakes } from './confirm-mistakes.ts';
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
