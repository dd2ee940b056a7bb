import { isElective } from './task-id.ts';

// Paths and patterns are relative to the workbook, with forward slashes.

/** The subfolder of `tasks` and of `solutions` that holds the electives. */
export const ELECTIVES = 'electives';

/** Matches the folder of every task and elective. */
export const TASK_FOLDERS = `tasks/{task-*,${ELECTIVES}/*}`;
export const SOLUTION_FOLDERS = `solutions/{*,${ELECTIVES}/*}`;
/** Also matches the folders beside them, such as a learner's copy of a task. */
export const TASK_AND_SIBLING_FOLDERS = `tasks/{*,${ELECTIVES}/*}`;

/** A task's path below `tasks` and `solutions`: `task-03-commitment` or `electives/membership`. */
export function taskSubpath(id: string): string {
  return isElective(id) ? `${ELECTIVES}/${id}` : id;
}

export function taskFolder(id: string): string {
  return `tasks/${taskSubpath(id)}`;
}

export function solutionFolder(id: string): string {
  return `solutions/${taskSubpath(id)}`;
}

/** The id of the task whose task or solution folder contains `path`; null for a path outside both trees. */
export function taskIdOf(path: string): string | null {
  const [top, folder, subfolder] = path.split('/');
  if (top !== 'tasks' && top !== 'solutions') return null;
  return (folder === ELECTIVES ? subfolder : folder) ?? null;
}
