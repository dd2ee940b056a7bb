import type { Slip } from '../harness/localize/slips/slip.ts';
import { counterexampleOf } from './counterexample.ts';
import type { TaskResult } from './model.ts';
import { hasPlannedMistake } from './planned-failure.ts';
import { causingTypeErrorOf } from './type-errors.ts';

/** Returns the slip that explains the counterexample, unless a type error or the lesson's plan already does. */
export function explainingSlipOf(result: TaskResult): Slip | undefined {
  if (causingTypeErrorOf(result) || (result.isPlannedFailure && hasPlannedMistake(result))) return undefined;
  return counterexampleOf(result)?.failure.path?.slip;
}

/** Returns the catalogue's id, or the slip's kind, of the mistake that the report calls most likely. */
export function likelyMistakeId(result: TaskResult): string | undefined {
  if (result.isPlannedFailure || causingTypeErrorOf(result)) return undefined;
  return explainingSlipOf(result)?.kind ?? result.diagnoses?.[0]?.mistake;
}
