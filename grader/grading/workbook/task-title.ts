import type { Task } from '../results/model.ts';
import { isElective, taskWord } from './task-id.ts';

/** `Task 3` or `Elective`. */
export function taskLabel({ id }: Task): string {
  return isElective(id) ? 'Elective' : `Task ${taskWord(id)}`;
}

/** Such as `Task 3: Commitment`. */
export function taskTitle(task: Task): string {
  return `${taskLabel(task)}: ${task.manifest.title}`;
}
