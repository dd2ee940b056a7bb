import type { TaskResult } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-id.ts';

/** Returns the arguments with which `grade` and `grade replay` run the same code again, such as `task-03`. */
export function rerunArgumentsOf({ task, reference }: Pick<TaskResult, 'task' | 'reference'>): string {
  return reference ? `${shortId(task)} --reference` : shortId(task);
}
