import { shortId } from '../workbook/task-id.ts';
import { findMarkColumn } from './gradebook-column.ts';
import { groupBy } from './group-by.ts';
import type { ClassSettings } from './settings.ts';

/** What distinguishes one assignment of a class from another. */
export type Assignment = Pick<ClassSettings, 'tasks' | 'deadline' | 'roster'>;

/** A smaller change corrects the hour, the zone or the day. */
const NEW_DEADLINE_MS = 2 * 24 * 60 * 60 * 1000;

/**
 * Lists what shows that `next` is another assignment, and not a correction of `earlier`: it has none of the earlier
 * tasks, or it changes two of the tasks, the deadline and the gradebook's column. Empty for a correction.
 */
export function signsOfOtherAssignment(earlier: Assignment, next: Assignment): readonly string[] {
  const differences = compareAssignments(earlier, next);
  const sharesTask = next.tasks.some((id) => earlier.tasks.includes(id));
  return !sharesTask || differences.length > 1 ? differences : [];
}

/** Describes each difference. A setting that one of the two lacks is none. */
export function compareAssignments(earlier: Assignment, next: Assignment): readonly string[] {
  const describe = (name: string, read: (assignment: Assignment) => string | undefined): readonly string[] => {
    const [before, after] = [read(earlier), read(next)];
    return before && after && before !== after ? [`${name} ${after} instead of ${before}`] : [];
  };
  const movedMs = Math.abs(Date.parse(next.deadline?.due ?? '') - Date.parse(earlier.deadline?.due ?? ''));
  return [
    ...describe('grades', ({ tasks }) => tasks.map(shortId).sort().join(', ')),
    ...(movedMs >= NEW_DEADLINE_MS ? describe('is due on', ({ deadline }) => deadline?.due.split('T')[0]) : []),
    ...describe('fills the column', columnOf),
  ];
}

/** Moodle's column has the same heading in every assignment. */
function columnOf({ roster }: Assignment): string | undefined {
  const found = roster && findMarkColumn(roster);
  return found && 'column' in found && found.system === 'canvas' ? `"${found.table.header[found.column]}"` : undefined;
}

/** Given the tasks that each submission attempts, returns those that at least half as many attempt as the commonest. */
export function commonTasks(attempted: readonly (readonly string[])[]): readonly string[] {
  const groups = [...groupBy(attempted.flat(), (id) => [id])];
  const countMax = Math.max(...groups.map(([, same]) => same.length));
  return groups.flatMap(([id, same]) => (2 * same.length >= countMax ? id : []));
}

/** Whether some setting would give wrong marks if it were applied to another assignment. */
export function hasSpecificSettings({ roster, deadline, choices, manualMarks }: ClassSettings): boolean {
  return [roster?.column, deadline?.extensions, deadline?.penalties, choices, manualMarks].some(
    (setting) => setting?.length,
  );
}
