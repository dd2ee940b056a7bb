import { findLostWork } from '../../../learning/progress/kept-work.ts';
import { lostWorkLines } from '../../../learning/report/terminal/lost-work-lines.ts';
import type { Task } from '../../../grading/results/model.ts';
import type { CommandContext } from '../command-context.ts';
import { workFileOf } from './work-file.ts';

/** Returns the tasks whose graded work is no longer in their file. */
export async function findTasksWithLostWork({ root, loadTasks }: CommandContext): Promise<readonly Task[]> {
  const { tasks } = await loadTasks();
  const lost = await Promise.all(tasks.map((task) => findLostWork(workFileOf(root, task))));
  return tasks.filter((_, i) => lost[i]);
}

/** Returns the lines that offer lost work back, or none. */
export async function restoreOffer(context: CommandContext): Promise<readonly string[]> {
  const ids = (await findTasksWithLostWork(context)).map(({ id }) => id);
  return lostWorkLines(ids, context.terminal.width);
}

/** Prints the offer on stderr, so that it also accompanies a document on stdout. */
export async function offerLostWork(context: CommandContext): Promise<void> {
  const lines = await restoreOffer(context);
  for (const line of lines) context.terminal.note(line);
}
