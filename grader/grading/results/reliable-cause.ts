import type { Failure } from '../../explain/failure.ts';
import type { Cause } from './model.ts';

/**
 * Removes a failure's cause and faulty event if the cause is unreliable. A function other than the one blamed for the
 * whole task may only be propagating the bug, so it counts only if it still fails when all other functions come from
 * the reference solution (`isAlone`).
 */
export function withReliableCause(failure: Failure, taskCause: Cause | undefined): Failure {
  const { cause, faultyEvent: _, ...rest } = failure;
  if (cause?.isDoubtful) return rest;
  if (!cause || !taskCause) return failure;
  if (cause.function === taskCause.function)
    return { ...failure, cause: { ...(taskCause.line !== undefined && { line: taskCause.line }), ...cause } };
  return cause.isAlone ? failure : rest;
}
