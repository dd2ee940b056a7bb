import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { mutateDesign } from './mutate-design.ts';
import { releasedDesignsPath, storeReleasedDesigns } from '../workbook/released-designs.ts';

const today = 'export function f(a) { const limit = Math.abs(a); return a < limit; }';
const newer = 'export function f(a) { const most = Math.abs(a); return a < most; }';
const older = 'export function f(a) { const most = -a; /* Why. */ return a < most; }';

const PATH = 'solutions/task-41-f/f.ts';

async function mutate(find: string, replace: string, files: Record<string, string | Buffer> = {}) {
  const root = scratchFolder();
  mkdirSync(join(root, PATH, '..'), { recursive: true });
  mkdirSync(join(root, 'solutions/released'));
  for (const [i, text] of [older, newer].entries()) await storeReleasedDesigns(root, `v${i}`, new Map([[PATH, text]]));
  for (const [path, text] of Object.entries({ [PATH]: today, ...files })) writeFileSync(join(root, path), text);
  return mutateDesign(root, join(root, PATH), { about: 'a bug', edits: [{ find, replace }] });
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

test.each([releasedDesignsPath('task-41-f'), 'solutions/released/task-41-f.yaml', 'solutions/released.json.gz'])(
  'reports a damaged %s',
  async (path) => {
    await expect(mutate('a <', 'a >', { [path]: 'text' })).rejects.toThrow(`${path} is damaged`);
  },
);

test('uses the texts that a course stored with version 0.1.0, in their order', async () => {
  const ours = older.replace('-a', '-a - 1');
  const files = { 'solutions/released.json.gz': gzipSync(JSON.stringify({ [PATH]: [ours, older] })) };
  expect(await mutate('= -a', '= a', files)).toHaveProperty('original', ours);
  expect(await mutate('a < most', 'a > most', files)).toHaveProperty('original', newer);
});

test('uses the texts that a course stored with version 1.1.0, in their old folder', async () => {
  const ours = older.replace('-a', '-a - 1');
  const files = { 'solutions/released/task-41-f.yaml': `${PATH}:\n  - release: autumn\n    text: "${ours}"\n` };
  expect(await mutate('- 1', '- 2', files)).toHaveProperty('original', ours);
  expect(await mutate('a < most', 'a > most', files)).toHaveProperty('original', newer);
});

test('a mutant written for the released task 6 still applies', async () => {
  const root = join(import.meta.dirname, '../..');
  const mutated = await mutateDesign(root, join(root, 'solutions/task-06-live-commitment/live-commitment.ts'), {
    about: 'waits for the disk before it sends',
    edits: [{ find: '  if (ctx.request !== undefined) {', replace: 'await isAppended;\nif (ctx.request) {' }],
  });
  expect(mutated).toHaveProperty('code', expect.stringMatching(/const isAppended = .*\nawait isAppended;/));
});
