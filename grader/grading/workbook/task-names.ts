import type { Task } from '../results/model.ts';

/** An elective's id is a bare name, such as `membership`. It counts only where it is named. */
export function isElective(id: string): boolean {
  return !id.startsWith('task-');
}

export function withoutElectives<T extends { readonly id: string }>(tasks: readonly T[]): readonly T[] {
  return tasks.filter(({ id }) => !isElective(id));
}

/** Whether a task counts towards the total of an edition with these ids. Electives do if it has nothing else. */
export function isCounted(id: string, ids: readonly string[]): boolean {
  return !isElective(id) || ids.every(isElective);
}

export function countedTasks<T extends { readonly id: string }>(tasks: readonly T[]): readonly T[] {
  const ids = tasks.map(({ id }) => id);
  return tasks.filter(({ id }) => isCounted(id, ids));
}

/** Sorts numbered tasks before electives, and each group by id. */
export function compareTaskIds(a: string, b: string): number {
  return Number(isElective(a)) - Number(isElective(b)) || Number(a > b) - Number(a < b);
}

/** `task-03` for `task-03-commitment`: the name that people type. */
export function shortId(id: string): string {
  return /^task-\d+/.exec(id)?.[0] ?? id;
}

/**
 * Whether `folder` is named like a copy of the task's folder, such as `task-03-commitment copy` or `Copy of
 * task-03-commitment`.
 */
export function isCopyOf(id: string, folder: string): boolean {
  if (folder === id) return false;
  return isElective(id) ? folder.includes(id) : /task-\d+/.exec(folder)?.[0] === shortId(id);
}

/** `commitment` for `task-03-commitment`. */
export function slugOf(id: string): string {
  return id.replace(/^task-\d+-/, '');
}

/** 3 for `task-03-commitment`; null for an elective. */
export function taskNumber(id: string): number | null {
  const digits = /^task-(\d+)/.exec(id)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** A task's number, or an elective's id. */
export function taskWord(id: string): string {
  return String(taskNumber(id) ?? id);
}

/** `Task 3` or `Elective`. */
export function taskLabel({ id }: Task): string {
  return isElective(id) ? 'Elective' : `Task ${taskWord(id)}`;
}

/** Such as `Task 3: Commitment`. */
export function taskTitle(task: Task): string {
  return `${taskLabel(task)}: ${task.manifest.title}`;
}
