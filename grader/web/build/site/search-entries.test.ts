import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { discover } from '../../../workbook/discover.ts';
import { createSearch } from '../../site/search/create-search.ts';
import { readDocuments } from './read-documents.ts';
import { searchEntries } from './search-entries.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const tasks = (await discover(root)).tasks.slice(0, 1);
const { pages } = await readDocuments({ root, workbook: root, tasks, hasSolutions: true });
const entries = searchEntries(pages);
const search = createSearch(entries);

test.each([
  ['term', 'glossary/#term'],
  ['quorum', 'glossary/#quorum'],
  ['qourum', 'glossary/#quorum'],
  ['ctx.persist', 'ctx/#context-persist'],
  ['ctx.persit()', 'ctx/#context-persist'],
  ['persist', 'ctx/#context-persist'],
  ['matchIndex', 'glossary/#matchindex'],
  ['match index', 'glossary/#matchindex'],
  ['readindex', 'glossary/#read-index'],
  ['MATCH-SOUND', 'glossary/#matchindex'],
  ['fault threshold', 'glossary/#3f1'],
  ['real copies', 'tasks/task-01-log-replication/#step-5-count-only-real-copies'],
  ['(*', undefined],
])('“%s” leads to %s', (query, link) => {
  expect(search(query)[0]?.link).toBe(link);
});

test('every term and member is the first result for its own name', () => {
  const names = entries.flatMap((entry) => entry.names.slice(0, 1));
  expect(names.length).toBeGreaterThan(100);
  const letters = (name = '') => name.toLowerCase().replaceAll(/\W/g, '');
  expect(names.filter((name) => letters(search(name)[0]?.names[0]) !== letters(name))).toEqual([]);
});

test('has only the selected tasks, and none of their folds', () => {
  const sections = entries.filter(({ link }) => link.startsWith('tasks/'));
  expect(new Set(sections.map(({ link }) => link.split('/')[1]))).toEqual(new Set(['task-01-log-replication']));
  expect(JSON.stringify(sections)).not.toMatch(/Walkthrough|its own request|entries\.length|only delays a commit/);
});

test('leaves out nested and unclosed folds, with their headings', () => {
  const html = 'a &lt; <details><details>x</details><h3 id="x">x</h3>x</details>b<!-- x --><DETAILS open>x';
  expect(searchEntries(new Map([['p/', { title: 'P', headings: [], html }]]))).toMatchObject([{ text: 'a < b' }]);
});
