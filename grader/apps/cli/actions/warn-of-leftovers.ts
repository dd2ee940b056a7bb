import { describeLeftover, findLeftovers } from '../../../teaching/authoring/leftover-examples.ts';
import { wrap } from '../../../learning/report/terminal/wrap.ts';
import type { Task } from '../../../grading/results/model.ts';
import type { CommandContext } from '../command-context.ts';

/** Warns of the example text from `grade dev new` in tasks that are being published. */
export async function warnOfLeftovers({ root, terminal }: CommandContext, tasks: readonly Task[]): Promise<void> {
  for (const leftover of await findLeftovers(root, tasks))
    terminal.note(wrap(`Warning: ${describeLeftover(leftover)}`, terminal.width).join('\n'));
}
