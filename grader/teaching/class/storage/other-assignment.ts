import { shortId } from '../../../grading/workbook/task-names.ts';
import { findMarkColumn } from '../roster/gradebook-column.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { ClassSettings } from './settings.ts';

/** What distinguishes one assignment of a class from another. */
export type Assignment = Pick<ClassSettings, 'tasks' | 'deadline' | 'roster'>;

/** A deadline that moves by less than this counts as the same deadline, corrected. */
const DEADLINE_SHIFT_MS_MIN = 2 * 24 * 60 * 60 * 1000;

/**
 * Lists what shows that `next` is another assignment, and not a correction of `earlier`: it has none of the earlier
 * tasks, or it changes two of these: task list, deadline, gradebook column, many submissions. Empty for a correction.
 */
export function signsOfOtherAssignment(
  earlier: Assignment,
  next: Assignment,
  isDownloadReplaced = false,
): readonly string[] {
  const differences = [
    ...compareAssignments(earlier, next),
    ...(isDownloadReplaced ? ['replaces many submissions'] : []),
  ];
  const sharesTask = next.tasks.some((id) => earlier.tasks.includes(id));
  return !sharesTask || differences.length > 1 ? differences : [];
}

/** Describes each difference. A setting is compared only if both assignments have it. */
export function compareAssignments(earlier: Assignment, next: Assignment): readonly string[] {
  const describe = (name: string, read: (assignment: Assignment) => string | undefined): readonly string[] => {
    const [before, after] = [read(earlier), read(next)];
    return before && after && before !== after ? [`${name} ${after} instead of ${before}`] : [];
  };
  const movedMs = Math.abs(Date.parse(next.deadline?.due ?? '') - Date.parse(earlier.deadline?.due ?? ''));
  return [
    ...describe('grades', ({ tasks }) => tasks.map(shortId).sort().join(', ')),
    ...(movedMs >= DEADLINE_SHIFT_MS_MIN ? describe('is due on', ({ deadline }) => deadline?.due.split('T')[0]) : []),
    ...describe('fills the column', columnOf),
  ];
}

/** Returns the heading of Canvas's column. Moodle's is the same in every assignment. */
function columnOf({ roster }: Assignment): string | undefined {
  const found = roster && findMarkColumn(roster);
  return found && 'column' in found && found.system === 'canvas' ? `"${found.table.header[found.column]}"` : undefined;
}

/** Infers the assigned tasks: those with at least half as many submissions as the most attempted task. */
export function commonTasks(attempted: readonly (readonly string[])[]): readonly string[] {
  const groups = [...groupBy(attempted.flat(), (id) => [id])];
  const countMax = Math.max(...groups.map(([, same]) => same.length));
  return groups.flatMap(([id, same]) => (2 * same.length >= countMax ? id : []));
}

/** Whether some setting would give wrong marks if it were applied to another assignment. */
export function hasAssignmentOnlySettings({ roster, deadline, choices, manualMarks }: ClassSettings): boolean {
  return [roster?.column, roster?.earlierCells, deadline?.extensions, deadline?.penalties, choices, manualMarks].some(
    (setting) => setting?.length,
  );
}
