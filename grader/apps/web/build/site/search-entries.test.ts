import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { discover } from '../../../../grading/workbook/discover.ts';
import { createSearch } from '../../../../learning/study/search/create-search.ts';
import { readDocuments } from './read-documents.ts';
import { searchEntries } from './search-entries.ts';

const root = fileURLToPath(new URL('../../../../..', import.meta.url));
const tasks = (await discover(root)).tasks.slice(0, 1);
const source = { root, workbook: root, tasks, hasSolutions: true };
const documents = await readDocuments(source);
const entries = await searchEntries(source, documents);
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
  ['what is a quorum', 'glossary/#quorum'],
  ['quiz', 'quiz/#content'],
  ['download', 'work/#content'],
  ['(*', undefined],
])('“%s” leads to %s', (query, link) => {
  expect(search(query).hits[0]?.entry.link).toBe(link);
});

test('every term and member is the first result for its own name', () => {
  const names = entries.flatMap((entry) => entry.names?.[0] ?? []);
  expect(names.length).toBeGreaterThan(100);
  const letters = (name = '') => name.toLowerCase().replaceAll(/\W/g, '');
  expect(names.filter((name) => letters(search(name).hits[0]?.entry.names?.[0]) !== letters(name))).toEqual([]);
});

test('has only the selected tasks, and quotes none of their folds', () => {
  const sections = entries.filter(({ link }) => link.startsWith('tasks/'));
  expect(new Set(sections.map(({ link }) => link.split('/')[1]))).toEqual(new Set(['task-01-log-replication']));
  expect(JSON.stringify(sections.map(({ text }) => text))).not.toMatch(
    /Walkthrough|its own request|entries\.length|only delays a commit/,
  );
});

test('every link to a document has its anchor', () => {
  const broken = entries.filter(({ link }) => {
    const [path = '', anchor] = link.split('#');
    return anchor !== 'content' && documents.pages.get(path)?.html.includes(` id="${anchor}"`) === false;
  });
  expect(broken).toEqual([]);
});
