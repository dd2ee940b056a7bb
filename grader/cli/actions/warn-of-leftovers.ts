import { describeLeftover, findLeftovers } from '../../authoring/leftover-examples.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import type { Task } from '../../results/model.ts';
import type { Session } from '../session.ts';

/** Warns of the example text from `grade dev new` in tasks that are being published. */
export async function warnOfLeftovers({ root, terminal }: Session, tasks: readonly Task[]): Promise<void> {
  for (const leftover of await findLeftovers(root, tasks))
    terminal.note(wrap(`Warning: ${describeLeftover(leftover)}`, terminal.width).join('\n'));
}
