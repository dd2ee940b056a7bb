import type { Slip } from '../../explain/slips/slip.ts';
import { counterexampleOf } from './counterexample.ts';
import type { TaskResult } from './model.ts';
import { hasPlannedMistake } from './planned-failure.ts';
import { causingTypeErrorOf } from './type-errors.ts';

/** Returns the slip that explains the counterexample, unless a type error or the lesson's plan already does. */
export function explainingSlipOf(result: TaskResult): Slip | undefined {
  if (causingTypeErrorOf(result) || (result.isPlannedFailure && hasPlannedMistake(result))) return undefined;
  return counterexampleOf(result)?.failure.path?.slip;
}

/** The messages of V8 and Safari, and of Firefox. The error has no class of its own. */
const STACK_OVERFLOW = /RangeError: Maximum call stack size exceeded|InternalError: too much recursion/;

/** Whether the counterexample ends in a stack overflow, which no mistake about the protocol explains. */
export function overflowsStack(result: TaskResult): boolean {
  const failure = counterexampleOf(result)?.failure;
  return failure?.error !== undefined && STACK_OVERFLOW.test(failure.summary);
}

/** Returns the catalogue's id, or the slip's kind, of the mistake that the report calls most likely. */
export function likelyMistakeId(result: TaskResult): string | undefined {
  if (result.isPlannedFailure || causingTypeErrorOf(result)) return undefined;
  return explainingSlipOf(result)?.kind ?? (overflowsStack(result) ? undefined : result.diagnoses?.[0]?.mistake);
}
