import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import type { TaskResult } from '../grading/results/model.ts';
import { bundleForSite } from '../apps/web/build/site/bundle-for-site.ts';
import type { SiteServer } from '../apps/web/build/site/serve-site.ts';

const repository = fileURLToPath(new URL('../..', import.meta.url));

const SCRIPT = `
import { loadBook } from './assets.ts';
import { taskOf, tasksOf } from './book.ts';
import { openGrader } from './grading/task-grader.ts';
import { openWorkspace } from './storage/workspace.ts';

export async function save(id, source) {
  (await openWorkspace()).saveSource(taskOf(await loadBook(), id), source);
}

export async function grade(id, source) {
  await save(id, source);
  const [book, workspace] = [await loadBook(), await openWorkspace()];
  const { tasks: [result] } = await openGrader(book, id).grade({ sources: workspace.sources() });
  await workspace.recordGrading(tasksOf(book), { source, result });
  return result;
}`;

/** Does on any page of the site what a learner does on a task's page, without loading the editor. */
export interface SiteLearner {
  readonly save: (page: Page, task: string, source: string) => Promise<void>;
  readonly grade: (page: Page, task: string, source: string) => Promise<TaskResult>;
}

/** Adds a script to the test site in `folder`. */
export async function addLearner(folder: string, { url }: SiteServer): Promise<SiteLearner> {
  const [version = ''] = await readdir(join(folder, 'assets'));
  const path = `assets/${version}/test-learner.js`;
  const files = await bundleForSite(
    { root: repository, workbook: repository },
    { stdin: { contents: SCRIPT, resolveDir: join(repository, 'grader/apps/web/site') } },
  );
  await writeFile(join(folder, path), Object.values(files).join(''));
  // The call is text, because vitest would rewrite an `import()` in a function.
  const call = <T>(page: Page, name: string, args: readonly string[]): Promise<T> =>
    page.evaluate(`import('${url}${path}').then((learner) => learner.${name}(...${JSON.stringify(args)}))`);
  return { save: (page, ...args) => call(page, 'save', args), grade: (page, ...args) => call(page, 'grade', args) };
}
