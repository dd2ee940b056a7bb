import { groupBy } from '../../../base/group-by.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { isElective } from '../../../grading/workbook/task-names.ts';
import { countedStatuses, type TaskStatus } from '../../progress/task-status.ts';
import { TEXT } from './shared-texts.ts';

export interface TaskGroup<Row> {
  /** A track's name. Empty in a list that has only results. */
  readonly title: string;
  /** Such as `not counted in the total`, or empty. */
  readonly note: string;
  readonly rows: readonly Row[];
}

/** Groups the tasks by track, for every list of them: in the terminal, in the reports and on the site. */
export function groupTasks(statuses: readonly TaskStatus[]): readonly TaskGroup<TaskStatus>[] {
  const counted = countedStatuses(statuses);
  const byTrack = groupBy(statuses, ({ task: { id, manifest } }) => [
    isElective(id) ? 'Electives' : (manifest.track ?? manifest.subtrack),
  ]);
  return Array.from(byTrack, ([track, rows]) => ({
    title: escapeText(track),
    note: rows.some((status) => counted.includes(status)) ? '' : TEXT.notCounted,
    rows,
  }));
}
