import glob from 'fast-glob';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from '../../../../grading/workbook/discover.ts';
import { loadPuzzles } from '../../../../teaching/authoring/puzzles.ts';
import { sourceOfWorkbook } from './choose-source.ts';
import { createEditionAdapter, readDocuments } from './read-documents.ts';

const root = join(import.meta.dirname, '../../../../..');
const { tasks } = await discover(root);

async function htmlOfSite(taskId: string, publicOnly: boolean): Promise<string> {
  const chosen = tasks.filter(({ id }) => id === taskId);
  const { pages } = await readDocuments(sourceOfWorkbook(root, chosen, { publicOnly, solutions: true }));
  return [...pages.values()].map(({ html }) => html).join('');
}

test('a site recommends no puzzle or cards of a task that it lacks', async () => {
  const html = await htmlOfSite('task-01-log-replication', false);
  expect(html).toContain('puzzle=hasty-leader');
  expect(html.match(/--puzzle [\w-]+|cards of tasks? (?!1\b)\d+/g)).toBeNull();
});

test.each([true, false])('a site recommends fuzzing only with all tests (public only: %s)', async (publicOnly) => {
  expect((await htmlOfSite('whole-raft', publicOnly)).includes('grade fuzz')).toBe(!publicOnly);
});

test('the full site keeps every command and link', async () => {
  const ids = tasks.map(({ id }) => id);
  const source = sourceOfWorkbook(root, tasks, { publicOnly: false, solutions: true });
  const filter = await createEditionAdapter(source, await loadPuzzles(root, ids));
  for (const page of await glob('tasks/**/*.md', { cwd: root })) {
    const text = readFileSync(join(root, page), 'utf8');
    expect(filter(text, page), page).toBe(text);
  }
});
