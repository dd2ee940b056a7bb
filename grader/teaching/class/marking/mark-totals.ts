import type { Task } from '../../../grading/results/model.ts';
import { addPoints, maxPointsOf, roundPoints } from '../../../grading/results/points.ts';
import { hasTaskSelection } from '../output/describe-settings.ts';
import { findMarkColumn } from '../roster/gradebook-column.ts';
import type { ClassSettings, ManualMark, TaskPoints } from '../storage/settings.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import type { Readings, TotalChange } from './total-change.ts';

/* Compares the total for which a manual mark was set with the class's current total. */

type Assignment = Pick<ClassSettings, 'tasks' | 'hasAllTasks' | 'roster'>;

export function taskPointsOf(tasks: readonly Task[]): TaskPoints {
  return Object.fromEntries(tasks.map((task) => [task.id, maxPointsOf([task])]));
}

export function totalOf(points: TaskPoints): number {
  return addPoints(Object.values(points));
}

export function attemptedIn(submission: StoredSubmission | null): readonly string[] {
  return submission?.tasks.flatMap(({ result, isStarter }) => (isStarter ? [] : result.task)) ?? [];
}

/**
 * Returns the tasks that make up the total. Without `--tasks`, these are the attempted ones, unless the gradebook's
 * maximum is that of all tasks.
 */
export function countedTaskPoints(
  assignment: Assignment,
  attempted: readonly string[],
  workbookTasks: readonly Task[],
  points: TaskPoints = taskPointsOf(workbookTasks),
): TaskPoints {
  const { tasks, hasAllTasks } = assignment;
  const select = (ids: readonly string[]): TaskPoints => Object.fromEntries(ids.map((id) => [id, points[id] ?? 0]));
  const assigned = select(tasks);
  if (!hasAllTasks && hasTaskSelection(assignment, workbookTasks)) return assigned;
  if (gradebookMaximumOf(assignment) === totalOf(assigned)) return assigned;
  const ids = tasks.filter((id) => attempted.includes(id));
  return ids.length > 0 ? select(ids) : assigned;
}

/** Returns a function that says how the total has changed since a mark was set, if that affects the mark. */
export function createTotalComparer(
  settings: ClassSettings,
  results: readonly StoredSubmission[],
  workbookTasks: readonly Task[],
): (mark: ManualMark) => TotalChange | undefined {
  const attempted = results.flatMap(attemptedIn);
  const gradebookMaximum = gradebookMaximumOf(settings);
  // A shard, an appeal or an unfinished run doesn't show all the tasks that the class has attempted.
  const isPartial =
    results.length < settings.submissions.length || results.some(({ tasks, holds }) => tasks.length === 0 && holds);
  return ({ mark, maximum, taskPoints }) => {
    if (!taskPoints || mark === 0) return undefined;
    const ids = isPartial ? [...attempted, ...Object.keys(taskPoints)] : attempted;
    const [earlierTotal, total] = [totalOf(taskPoints), totalOf(countedTaskPoints(settings, ids, workbookTasks))];
    if (earlierTotal === total) return undefined;
    const share = mark / (maximum ?? earlierTotal);
    const readingsOn = (scale: number): Readings => ({
      maximum: scale,
      samePoints: roundPoints((share * earlierTotal * scale) / total),
      sameShare: roundPoints(share * scale),
    });
    const isScaled = gradebookMaximum !== null && gradebookMaximum !== total;
    return {
      earlierTotal,
      inPoints: readingsOn(total),
      ...(isScaled && { inGradebook: readingsOn(gradebookMaximum) }),
    };
  };
}

function gradebookMaximumOf({ roster }: Assignment): number | null {
  const column = roster && findMarkColumn(roster);
  return column && 'maximum' in column ? column.maximum : null;
}

/** Returns the mark as the instructor set it, without an inferred total. */
export function withoutInferredTotal(mark: ManualMark): ManualMark {
  const { taskPoints: _, isTotalInferred, ...original } = mark;
  return isTotalInferred ? original : mark;
}
