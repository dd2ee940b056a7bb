import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { findFiles } from './find-files.ts';

const root = scratchFolder();
mkdirSync(join(root, 'src'));
for (const file of ['src/a.ts', 'src/b.css', '.config']) writeFileSync(join(root, file), '');

test('returns sorted, distinct paths and tolerates missing optional files', async () => {
  const files = await findFiles(root, { required: ['src/*.{css,ts}', 'src/a.ts'], optional: ['*', 'gone/**'] });
  expect(files).toEqual(['.config', 'src/a.ts', 'src/b.css']);
});

test.each([
  [{ required: ['gone.ts'] }, 'gone.ts'],
  [{ required: ['{src,gone}/**/*.ts'] }, 'gone/**/*.ts'],
  [{ required: ['src/*.{ts,js}'] }, 'src/*.js'],
  [{ required: ['src/*.ts'], ignore: ['**/a.ts'] }, 'src/*.ts'],
])('rejects %j and names %s', async (patterns, unmatched) => {
  await expect(findFiles(root, patterns)).rejects.toThrow(`matches ${unmatched}. `);
});
