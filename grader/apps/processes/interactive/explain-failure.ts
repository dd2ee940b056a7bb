import { exitCodes } from '../../../grading/results/exit-code.ts';
import type { NodeFailure } from '../cluster/server-group.ts';

/** Explains the failure of a task's server if the cause is outside its code. Otherwise returns undefined. */
export function explainOutsideFailure({ node, message, isTimeout, exit }: NodeFailure): string | undefined {
  if (isTimeout) return `${node} took too long to start. If the machine is busy, close other programs and try again.`;
  if (exit?.status === 'SIGKILL' || exit?.status === 'SIGTERM')
    return `${node} was killed by another program, or by the system. \`restart\` starts it again.`;
  // A server ends with this code only after a problem with its disk, which its last line describes.
  if (exit?.status !== exitCodes.usage) return undefined;
  return exit.lastLine === '' ? message : `${node} stopped. ${exit.lastLine}`;
}
