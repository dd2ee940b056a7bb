import type { Task, TaskManifest } from '../../../grading/results/model.ts';
import { isReleasedStarter, normalizeText } from '../../../grading/workbook/released-starters.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { withEarlierTasks } from '../../../grading/workbook/manifest.ts';

/** The contents of the asset `book.json`. */
export interface Book {
  /** The numbered tasks, then the electives. */
  readonly tasks: readonly BookTask[];
  /** Whether a solved task shows its solutions. */
  readonly hasSolutions: boolean;
  /** Whether an unsolved task shows them too, after a confirmation. */
  readonly allowsReveal?: boolean;
}

export interface BookTask {
  /** Folder name, such as `task-03-commitment`. */
  readonly id: string;
  readonly manifest: TaskManifest;
  readonly starter: string;
}

/** The text of the learner's files, by task id. A task without an entry still has its starter. */
export type Sources = Readonly<Record<string, string>>;

/** The folder in which the grader sees the workbook. No such folder exists. */
export const WORKBOOK_ROOT = '/workbook';

/** Converts the book's tasks to the grader's. */
export function tasksOf({ tasks }: Book): readonly Task[] {
  const all = tasks.map(({ id, manifest }): Task => {
    const folder = `${WORKBOOK_ROOT}/${taskFolder(id)}`;
    return { id, folder, manifest, submission: `${folder}/${manifest.file}` };
  });
  return all.map((task) => withEarlierTasks(task, all));
}

/** Returns an empty text for an unknown task. */
export function starterOf(tasks: readonly BookTask[], taskId: string): string {
  return tasks.find(({ id }) => id === taskId)?.starter ?? '';
}

/** Whether the text is the task's current starter, or a starter of any release. */
export function isUneditedStarter(tasks: readonly BookTask[], taskId: string, text: string): boolean {
  return normalizeText(text) === starterOf(tasks, taskId) || isReleasedStarter(text);
}

/** Throws if the book has no such task. */
export function taskOf(book: Book, taskId: string): Task {
  const task = tasksOf(book).find(({ id }) => id === taskId);
  if (!task) throw new Error(`This site has no task ${taskId}.`);
  return task;
}
