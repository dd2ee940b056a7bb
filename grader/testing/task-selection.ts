import type { Task } from '../results/model.ts';

/** `npm run test:changed` sets this to the ids of the tasks that a change affects. */
const selection = process.env['TEST_TASKS']?.split(',');

/**
 * Whether to test a task. A slow test of all tasks must filter them with this function, because `test:changed` finds
 * such tests by their import of this file.
 */
export function isSelected(task: string | Pick<Task, 'id'>): boolean {
  return selection?.includes(typeof task === 'string' ? task : task.id) ?? true;
}

export const isOneTaskSelected: boolean = selection?.length === 1;
