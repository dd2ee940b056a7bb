import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { firstParagraph } from './sections.ts';

/** Returns a task's README.md, or an empty text if it has none. */
export function readLesson({ folder }: Pick<Task, 'folder'>): string {
  try {
    return readFileSync(join(folder, 'README.md'), 'utf8');
  } catch {
    return '';
  }
}

/** Returns the first paragraph of a task's lesson as Markdown, or an empty string if there is none. */
export function readTaskGoal(task: Pick<Task, 'folder'>): string {
  return firstParagraph(readLesson(task));
}
