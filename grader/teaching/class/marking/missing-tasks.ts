import type { Task } from '../../../grading/results/model.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/** A task of the assignment for which a graded submission has no result. */
export interface MissingTask {
  readonly task: Task;
  /** It is `unclear` if the submission has a hold, such as for a file that can't be read. */
  readonly cause: 'absent' | 'late' | 'unclear';
}

/** Returns none for a submission without any result, whose `problem` already covers all tasks. */
export function findMissingTasks(submission: StoredSubmission, countedTasks: readonly Task[]): readonly MissingTask[] {
  const { tasks, holds = [], lateTasks = [] } = submission;
  if (tasks.length === 0) return [];
  return countedTasks
    .filter(({ id }) => !tasks.some(({ result }) => result.task === id))
    .map((task) => ({ task, cause: lateTasks.includes(task.id) ? 'late' : holds.length > 0 ? 'unclear' : 'absent' }));
}
