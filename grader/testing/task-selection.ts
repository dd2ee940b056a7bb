import type { Task } from '../results/model.ts';

/** `.ci/run` and `npm run test:changed` set this to the ids of the tasks to test. */
const selection = process.env['TEST_TASKS']?.split(',');

/**
 * Whether to test a task. A slow test of all tasks must filter them with this function, because those commands find
 * such tests by their import of this file.
 */
export function isSelected(task: string | Pick<Task, 'id'>): boolean {
  return selection?.includes(typeof task === 'string' ? task : task.id) ?? true;
}

/** Returns the selected tasks, and the earlier tasks whose code a selected capstone runs. */
export function selectedWithEarlierParts(tasks: readonly Task[]): readonly Task[] {
  const needed = tasks.filter(isSelected).flatMap((task) => [task, ...(task.own ?? [])]);
  return tasks.filter((task) => needed.some(({ id }) => id === task.id));
}

export const isOneTaskSelected: boolean = selection?.length === 1;
