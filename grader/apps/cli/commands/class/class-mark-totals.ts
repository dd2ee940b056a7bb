import { attemptedIn, countedTaskPoints } from '../../../../teaching/class/marking/mark-totals.ts';
import type { ClassSettings, ManualMark } from '../../../../teaching/class/storage/settings.ts';
import { readAllStored } from '../../../../teaching/class/storage/stored.ts';
import type { Entrant } from '../../../../teaching/class/uploads/download.ts';
import type { Session } from '../../session.ts';
import { readAttemptedTasks } from './class-assignment.ts';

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
  session: Session,
  marks: readonly ManualMark[],
  { source, stored, next, selected }: TotalContext,
): Promise<readonly ManualMark[]> {
  if (marks.every(({ taskPoints }) => taskPoints)) return marks;
  const { tasks } = await session.loadTasks();
  const results = await readAllStored(source, stored?.submissions ?? []);
  const kept = results.filter(({ id }) => next.submissions.includes(id) && !selected.some((one) => one.id === id));
  const attempted = [...kept.map(attemptedIn), ...(await readAttemptedTasks(session, selected, next.tasks))];
  const taskPoints = countedTaskPoints(next, attempted.flat(), tasks);
  return marks.map((mark) => (mark.taskPoints ? mark : { ...mark, taskPoints }));
}
