import { isElective } from './task-names.ts';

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

/** The file that says how each checkpoint fares in the next step's tests. */
export function outcomesFile(id: string): string {
  return `${solutionFolder(id)}/steps/outcomes.json`;
}

/** Returns the file that records how the mutants in a `mutants.ts` or `<name>.mutants.ts` fail. */
export function outcomesFileOf(mutantsFile: string): string {
  return mutantsFile.replace(/mutants\.ts$/, 'mutant-outcomes.json');
}

export function isInTaskFolder(path: string): boolean {
  return path.startsWith('tasks/task-') || path.startsWith(`tasks/${ELECTIVES}/`);
}

/** The id of the task whose task or solution folder contains `path`, which may be absolute; otherwise null. */
export function taskIdOf(path: string): string | null {
  const segments = path.split(/[/\\]/);
  const top = segments.findLastIndex((name) => name === 'tasks' || name === 'solutions');
  const [folder, subfolder] = top < 0 ? [] : segments.slice(top + 1);
  return (folder === ELECTIVES ? subfolder : folder) ?? null;
}
