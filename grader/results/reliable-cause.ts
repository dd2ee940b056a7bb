import type { Failure } from '../harness/suite/outcome.ts';
import type { Cause } from './model.ts';

/**
 * Returns the cause of one failure, unless it conflicts with the task's cause and doesn't fail in isolation: such a
 * function may only be propagating the bug.
 */
export function reliableCause({ cause }: Failure, taskCause: Cause | undefined): Cause | undefined {
  if (!cause || !taskCause) return cause;
  if (cause.function === taskCause.function)
    return { ...(taskCause.line !== undefined && { line: taskCause.line }), ...cause };
  return cause.isAlone ? cause : undefined;
}
