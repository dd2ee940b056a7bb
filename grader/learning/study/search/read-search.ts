import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import glob from 'fast-glob';
import type { Task } from '../../../grading/results/model.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { readGlossaryNames } from '../glossary.ts';
import { readAllQuestions } from '../questions.ts';
import { cardEntry } from './card-search.ts';
import { createSearch, type Search } from './create-search.ts';
import { pageEntries } from './page-entries.ts';
import type { BookEntry } from './search-entry.ts';

const SHARED_PAGES = [
  'tasks/{README,ctx,glossary,interview-route}.md',
  'tasks/production/README.md',
  'tasks/comparisons/*.md',
];

/** Searches the pages and cards on disk, so a hand-out finds only what it includes. */
export async function readSearch(root: string, tasks: readonly Task[]): Promise<Search<BookEntry>> {
  const files = await glob([...SHARED_PAGES, ...tasks.map(({ id }) => `${taskFolder(id)}/README.md`)], { cwd: root });
  const pages = await Promise.all(
    files.sort().map(async (file) => pageEntries(file, await readFile(join(root, file), 'utf8'))),
  );
  const cards = (await readAllQuestions(root, tasks)).map(cardEntry);
  return createSearch([...pages.flat(), ...cards], await readGlossaryNames(root));
}
