import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { isShippedTask } from '../../grading/workbook/released-starters.ts';

const { tasks } = await discover(join(import.meta.dirname, '../../..'));

/** The tasks that the house rules for lessons apply to. A course's own tasks need only pass `grade dev check`. */
export const releasedTasks: readonly Task[] = tasks.filter(({ id }) => isShippedTask(id));
