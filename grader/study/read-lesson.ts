import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';

/** Returns a task's README.md, or an empty text if it has none. */
export function readLesson({ folder }: Pick<Task, 'folder'>): string {
  try {
    return readFileSync(join(folder, 'README.md'), 'utf8');
  } catch {
    return '';
  }
}
