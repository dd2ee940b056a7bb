import { expect, test } from 'vitest';
import { findTests, nameOfTest, titleNamed, queryFor } from './test-title.ts';

const tests = [
  { name: 'heeds terms', title: 'steps down on a higher term' },
  { name: 'counts replies', title: 'heeds only replies from the current term' },
  { name: 'untitled' },
];

test.each([
  ['heeds terms', ['heeds terms']],
  ['steps down on a higher term', ['heeds terms']],
  ['STEPS DOWN', ['heeds terms']],
  // A title that a course adds doesn't make this ambiguous.
  ['heeds', ['heeds terms']],
  ['s ', ['heeds terms', 'counts replies']],
  ['untitled', ['untitled']],
  ['missing', []],
])('“%s” selects %j', (query, names) => {
  expect(findTests(query, tests).map(({ name }) => name)).toEqual(names);
});

test('converts between titles and names, and falls back to the name', () => {
  expect(['steps down on a higher term', 'heeds terms'].map((key) => nameOfTest(key, tests))).toEqual([
    'heeds terms',
    'heeds terms',
  ]);
  expect(['heeds terms', 'untitled'].map((name) => titleNamed(name, tests))).toEqual([
    'steps down on a higher term',
    'untitled',
  ]);
});

test('shortens the query for titles that differ only late', () => {
  const tests = [
    'applies the same entries under crashes',
    'applies the same entries under partitions',
    'elects a leader under crashes',
  ].map((name) => ({ name }));
  expect(tests.map((one) => queryFor(one, tests))).toEqual(['entries under c', 'partitions', 'elects']);
});
