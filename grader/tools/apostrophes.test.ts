import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

test('texts use the straight apostrophe', () => {
  const files = glob.sync(['README.md', 'grader/**/*.{ts,tsx,md}', 'tasks/**/*.{ts,md,json}', 'templates/**/*.hbs'], {
    cwd: root,
    // Instructors keep a quiz's seed, which must give the same sheet.
    ignore: ['grader/**/*.test.ts', '**/node_modules', 'grader/learning/study/quiz', 'grader/tools/quiz'],
  });
  const lines = files.flatMap((file) =>
    readFileSync(join(root, file), 'utf8')
      .split('\n')
      .filter((line) => /[\w}]’(?:[a-z]| )/.test(line))
      .map((line) => `${file}: ${line.trim()}`),
  );
  expect(files).not.toEqual([]);
  expect(lines).toEqual([]);
});
