import { taskStatuses } from '../../../../learning/progress/task-status.ts';
import type { AppPage } from './app-page.ts';

/** Returns the ids of the tasks that have ever had full points. */
export function solvedTaskIds({ tasks, workspace }: AppPage): ReadonlySet<string> {
  return new Set(
    taskStatuses(tasks, workspace.progress()).flatMap(({ task, best, max }) => (best === max ? task.id : [])),
  );
}
