import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { mutateDesign } from './mutate-design.ts';
import { RELEASED_DESIGNS_PATH } from '../workbook/released-designs.ts';

const today = 'export function f(a) { const limit = Math.abs(a); return a < limit; }';
const newer = 'export function f(a) { const most = Math.abs(a); return a < most; }';
const older = 'export function f(a) { const most = -a; /* Why. */ return a < most; }';

function mutate(
  find: string,
  replace: string,
  stored = gzipSync(JSON.stringify({ 'solutions/f.ts': [newer, older] })),
) {
  const root = scratchFolder();
  mkdirSync(join(root, 'solutions'));
  writeFileSync(join(root, 'solutions/f.ts'), today);
  writeFileSync(join(root, RELEASED_DESIGNS_PATH), stored);
  return mutateDesign(root, join(root, 'solutions/f.ts'), { about: 'a bug', edits: [{ find, replace }] });
}

test.each([
  ['fits every version', today, 'return a <', 'return a <='],
  ['uses a new name', today, 'return a <', 'return limit <'],
  ['quotes a renamed variable', newer, 'a < most', 'a <= most'],
  ['uses a renamed variable in its replacement only', newer, 'return a <', 'return most <'],
  ['declares a name that is now taken', newer, 'return a <', 'const limit = 1; return limit <'],
  ['quotes a comment of an older release', older, '/* Why. */ return', 'return !'],
])('chooses the right text for a mutant that %s', async (_, version, find, replace) => {
  expect(await mutate(find, replace)).toEqual({ code: version.replace(find, replace), original: version });
});

test('reports a snippet that no version contains', async () => {
  expect(await mutate('a > b', 'a')).toHaveProperty('problem', expect.stringContaining('occurs 0 times: a > b'));
});

test('reports a damaged file of released solutions', async () => {
  await expect(mutate('a <', 'a >', Buffer.from('text'))).rejects.toThrow('solutions/released.json.gz is damaged');
});

test('a mutant written for the released task 6 still applies', async () => {
  const root = join(import.meta.dirname, '../..');
  const mutated = await mutateDesign(root, join(root, 'solutions/task-06-live-commitment/live-commitment.ts'), {
    about: 'waits for the disk before it sends',
    edits: [{ find: '  if (ctx.request !== undefined) {', replace: 'await isAppended;\nif (ctx.request) {' }],
  });
  expect(mutated).toHaveProperty('code', expect.stringMatching(/const isAppended = .*\nawait isAppended;/));
});
