import { isGeneratedRow, mayBeSimplest, simplestFailure, type Candidate } from '../../explain/counterexamples.ts';
import { priorityOf } from './lesson-steps.ts';
import type { TaskStep, ManifestTest } from './model.ts';

/**
 * Whether the counterexample among the `failed` tests can be shown, because the `pending` ones are not expected to
 * replace it. They still do if they find hidden state, or fail in an even shorter run.
 */
export function isSettled(
  task: string,
  steps: readonly TaskStep[] | undefined,
  failed: readonly Candidate[],
  pending: readonly ManifestTest[],
): boolean {
  const best = simplestFailure(task, failed);
  if (!best) return false;
  const simulated = failed.filter(({ failure }) => failure.states === undefined);
  const mustWaitFor = (test: ManifestTest): boolean => {
    const priority = priorityOf(test, steps);
    if (test.step !== best.step) return (test.step ?? Infinity) < (best.step ?? Infinity);
    // The search for the faulty lines needs all the step's rows.
    if (test.suite === 'unit' || priority.isExample) return true;
    if (best.isExample) return false;
    // Any suite may have written rows.
    if (best.failure.kind === 'row') return isGeneratedRow(best);
    if (test.suite === 'exhaustive') return !best.failure.cause || !simulated.includes(best);
    return mayBeSimplest(task, priority, simulated);
  };
  return !pending.some(mustWaitFor);
}
