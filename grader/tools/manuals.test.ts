import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { findFileLinks } from '../teaching/authoring/content-problems.ts';

const root = join(import.meta.dirname, '../..');
const read = (page: string): string => readFileSync(join(root, page), 'utf8');

test.each(glob.sync(['grader/docs/*.md', 'solutions/README.md'], { cwd: root }))(
  '%s links only to files that exist',
  (page) => {
    expect(findFileLinks(read(page)).filter((link) => !existsSync(join(root, dirname(page), link)))).toEqual([]);
  },
);

test.each(['ARCHITECTURE.md', 'CONTRIBUTING.md', 'QUIZ.md'])('%s names only source files that exist', (page) => {
  const sources = glob.sync('{grader,tasks,solutions}/**/*.{js,ts,tsx}', { cwd: root, ignore: ['**/node_modules'] });
  const named = read(`grader/docs/${page}`).match(/(?<=`)[\w./-]+\.(?:js|tsx?)(?=`)/g) ?? [];
  expect(named).not.toEqual([]);
  expect(named.filter((path) => !sources.some((source) => `/${source}`.endsWith(`/${path}`)))).toEqual([]);
});
