import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { discover } from '../workbook/discover.ts';

const root = join(import.meta.dirname, '../..');

test('texts use the straight apostrophe, except in the released names of tests', async () => {
  const names = (await discover(root)).tasks.flatMap(({ manifest }) => manifest.tests.map(({ name }) => name));
  const releasedNames = names.filter((name) => name.includes('’'));
  const files = glob.sync(
    ['README.md', 'grader/**/*.{ts,tsx,md}', 'grader/workbook/*.json', 'tasks/**/*.{ts,md,json}', 'templates/**/*.hbs'],
    {
      cwd: root,
      // A seed gives the quiz sheet that it gave in earlier releases, character for character.
      ignore: ['grader/**/*.test.ts', '**/node_modules', 'grader/study/quiz', 'grader/quality/quiz'],
    },
  );
  const lines = files.flatMap((file) =>
    readFileSync(join(root, file), 'utf8')
      .split('\n')
      .filter((line) => /[\w}]’(?:[a-z]| )/.test(releasedNames.reduce((rest, name) => rest.replace(name, ''), line)))
      .map((line) => `${file}: ${line.trim()}`),
  );
  expect(files).not.toEqual([]);
  expect(lines).toEqual([]);
});
