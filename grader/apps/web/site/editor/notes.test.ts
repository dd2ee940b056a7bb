import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import glob from 'fast-glob';
import { expect, test } from 'vitest';

test('only notes.ts creates widgets, because a misplaced one changes the typed code', () => {
  const cwd = fileURLToPath(new URL('../..', import.meta.url));
  const creators = glob
    .sync('**/*.{ts,tsx}', { cwd, ignore: ['**/*.test.ts'] })
    .filter((file) => /\bWidgetType\b|\bDecoration\.(widget|replace)\b/.test(readFileSync(`${cwd}/${file}`, 'utf8')));
  expect(creators).toEqual(['site/editor/notes.ts']);
});
