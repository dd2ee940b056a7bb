import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { firstParagraph } from './sections.ts';

/** What a task is about, as Markdown: how its statement begins. Empty where there is none. */
export async function goalOf({ folder }: Pick<Task, 'folder'>): Promise<string> {
  return firstParagraph(await readFile(join(folder, 'README.md'), 'utf8').catch(() => ''));
}
