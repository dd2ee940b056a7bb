import { attemptedIn, countedTaskPoints } from '../marking/mark-totals.ts';
import type { ClassSettings, ManualMark } from '../storage/settings.ts';
import { readAllStored } from '../storage/stored.ts';
import type { Entrant } from '../uploads/download.ts';
import { readAttemptedTasks } from './same-assignment.ts';
import type { ClassContext } from './class-arguments.ts';

interface TotalContext {
  /** The folder that the stored marks come from. */
  readonly source: string;
  /** That folder's settings. */
  readonly stored: ClassSettings | null;
  /** This run's settings. */
  readonly next: Pick<ClassSettings, 'tasks' | 'hasAllTasks' | 'roster' | 'submissions'>;
  /** The submissions that this run grades. */
  readonly selected: readonly Entrant[];
}

/** Records the current total in new marks. */
export async function withTotals(
  context: ClassContext,
  marks: readonly ManualMark[],
  { source, stored, next, selected }: TotalContext,
): Promise<readonly ManualMark[]> {
  if (marks.every(({ taskPoints }) => taskPoints)) return marks;
  const { tasks } = await context.loadTasks();
  const results = await readAllStored(source, stored?.submissions ?? []);
  const kept = results.filter(({ id }) => next.submissions.includes(id) && !selected.some((one) => one.id === id));
  const attempted = [...kept.map(attemptedIn), ...(await readAttemptedTasks(context, selected, next.tasks))];
  const taskPoints = countedTaskPoints(next, attempted.flat(), tasks);
  return marks.map((mark) => (mark.taskPoints ? mark : { ...mark, taskPoints }));
}
