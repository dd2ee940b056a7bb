import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';

const cwd = join(import.meta.dirname, '..');
const sources = glob
  .sync('**/*.{ts,tsx}', { cwd, ignore: ['**/node_modules/**', '**/*.test.ts'] })
  .map((path) => ({ path, text: readFileSync(join(cwd, path), 'utf8') }));
const deprecated = sources.filter(({ text }) => text.startsWith('// Deprecated import path'));

test('a deprecated import path only renames', () => {
  expect(deprecated.map(({ path }) => path)).toContain('harness/protocol/lore.ts');
  expect(deprecated.filter(({ text }) => /\b(function|class|interface)\b|=>/.test(text))).toEqual([]);
});

test('live code imports from no deprecated path', () => {
  const uses = sources
    .filter((source) => !deprecated.includes(source))
    .flatMap(({ path, text }) =>
      Array.from(text.matchAll(/(?:from |import\()'(\.[^']+)'/g), ([, target = '']) => ({
        path,
        target: posix.join(posix.dirname(path), target),
      })),
    );
  expect(uses.filter(({ target }) => deprecated.some(({ path }) => path === target))).toEqual([]);
});
