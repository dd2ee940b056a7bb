import { currentElective, electiveStatuses, numberedStatuses, type TaskStatus } from '../../progress/task-status.ts';
import { plural } from '../../support/plural.ts';
import { isElective, shortId } from '../../workbook/task-id.ts';

type Score = Pick<TaskStatus, 'last' | 'best' | 'max'>;

export function totalScore(scores: readonly Score[]): Score {
  const sum = (field: keyof Score): number => scores.reduce((total, score) => total + score[field], 0);
  return { last: sum('last'), best: sum('best'), max: sum('max') };
}

/** Such as `15 of 20 points (best 20)`. */
export function formatScore({ last, best, max }: Score): string {
  return `${last} of ${plural(max, 'point')}${scoreNotes({ last, best, isChanged: false })}`;
}

/** The suffix for a task's latest points, such as ` (best 20, file changed)`. Empty if neither applies. */
export function scoreNotes({ last, best, isChanged }: Pick<TaskStatus, 'last' | 'best' | 'isChanged'>): string {
  const notes = [...(best > last ? [`best ${best}`] : []), ...(isChanged ? ['file changed'] : [])];
  return notes.length === 0 ? '' : ` (${notes.join(', ')})`;
}

/** Asks the learner to grade the changed tasks again. Empty if there are none. */
export function changedNotice(changed: readonly string[]): string {
  if (changed.length === 0) return '';
  const subject =
    changed.length === 1 ? '1 file has changed since it was' : `${changed.length} files have changed since they were`;
  return `${subject} graded. Run: npx grade ${changed.map(shortId).join(' ')}`;
}

/** The sentence for a workbook with no unfinished task. A changed file may no longer be a solution. */
export function completionText(changed: readonly string[]): string {
  return changed.every(isElective) ? 'All tasks are solved.' : 'All tasks passed when they were last graded.';
}

/** Such as `7 of 20 tasks done`. */
export function formatTasksDone(statuses: readonly TaskStatus[], noun: 'task' | 'elective'): string {
  return `${statuses.filter(({ isDone }) => isDone).length} of ${plural(statuses.length, noun)} done`;
}

/** Points to the current elective, or to the unfinished ones once all numbered tasks are done. Otherwise empty. */
export function electivesNotice(statuses: readonly TaskStatus[]): string {
  const current = currentElective(statuses);
  if (current) return `To continue your elective, run: npx grade watch ${current.task.id}`;
  const ids = electiveStatuses(statuses).flatMap(({ task, isDone }) => (isDone ? [] : [task.id]));
  if (ids.length === 0 || numberedStatuses(statuses).some(({ isDone }) => !isDone)) return '';
  return `Electives to try: ${ids.join(', ')}. To start one, run: npx grade next ${ids[0]}`;
}
