import type { Failure } from '../harness/suite/outcome.ts';
import type { Cause } from './model.ts';

/**
 * Returns the function blamed for one failure, if that is reliable. A function other than the one blamed for the whole
 * task may only be propagating the bug, so it counts only if it still fails when all other functions come from the
 * reference solution (`isAlone`).
 */
export function reliableCause({ cause }: Failure, taskCause: Cause | undefined): Cause | undefined {
  if (!cause || !taskCause) return cause;
  if (cause.function === taskCause.function)
    return { ...(taskCause.line !== undefined && { line: taskCause.line }), ...cause };
  return cause.isAlone ? cause : undefined;
}
