import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { firstParagraph } from './sections.ts';

/** Returns the first paragraph of a task's statement as Markdown, or an empty string if there is none. */
export async function readTaskGoal({ folder }: Pick<Task, 'folder'>): Promise<string> {
  return firstParagraph(await readFile(join(folder, 'README.md'), 'utf8').catch(() => ''));
}
