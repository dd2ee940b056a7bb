import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { DiskProblem, openNodeDisk } from './node-disk.ts';

const contents = {
  term: 3,
  votedFor: undefined,
  log: [{ at: -0 }],
  seen: new Set(['a']),
  values: new Map<unknown, unknown>([[{ k: 1 }, null]]),
};

test('restores written contents in the next incarnation', async () => {
  const folder = join(scratchFolder(), 'not', 'there yet');
  const first = await openNodeDisk(folder, 'n1', true);
  expect(first).toMatchObject({ incarnation: 0, contents: {} });
  await first.write(contents);
  const second = await openNodeDisk(folder, 'n1', true);
  expect(second.incarnation).toBe(1);
  expect(second.contents).toEqual(contents);
  expect(Object.hasOwn(second.contents, 'votedFor')).toBe(true);
  // An incarnation that wrote nothing is still counted, and the contents are preserved.
  const third = await openNodeDisk(folder, 'n1', true);
  expect(third.incarnation).toBe(2);
  expect(third.contents).toEqual(contents);
  expect(readdirSync(folder)).toEqual(['n1.json']);
});

test('starts with an empty disk when existing contents are not to be kept', async () => {
  const folder = scratchFolder();
  await (await openNodeDisk(folder, 'n1', true)).write(contents);
  expect(await openNodeDisk(folder, 'n1', false)).toMatchObject({ incarnation: 0, contents: {} });
});

test('servers share a folder, and their names are escaped in file names', async () => {
  const folder = scratchFolder();
  for (const node of ['n1', 'n2', '../n3']) await openNodeDisk(folder, node, true);
  expect(readdirSync(folder).sort()).toEqual(['..%2Fn3.json', 'n1.json', 'n2.json']);
});

test.each([
  ['cut off', (text: string) => text.slice(0, 20), /damaged/],
  ['emptied', () => '', /damaged/],
  ['of another kind', () => '{"version":2}', /damaged/],
  ['encoded with an unknown tag', (text: string) => text.replace('"m"', '"?"'), /damaged/],
  ['of another server', (text: string) => text.replace('n1', 'n2'), /belongs to n2, not to n1/],
])('reports a clear error for a file that is %s', async (_name, corrupt, expected) => {
  const folder = scratchFolder();
  await (await openNodeDisk(folder, 'n1', true)).write(contents);
  const file = join(folder, 'n1.json');
  const corrupted = corrupt(readFileSync(file, 'utf8'));
  writeFileSync(file, corrupted);
  const problem = await openNodeDisk(folder, 'n1', true).catch((error: unknown) => error);
  expect(problem).toBeInstanceOf(DiskProblem);
  expect((problem as Error).message).toMatch(expected);
  expect((problem as Error).message).toContain('Choose another folder');
  // The file must not be overwritten.
  expect(readFileSync(file, 'utf8')).toBe(corrupted);
});

test('reports an unwritable disk', async () => {
  const folder = scratchFolder();
  writeFileSync(join(folder, 'file'), '');
  await expect(openNodeDisk(join(folder, 'file'), 'n1', true)).rejects.toThrow(/can't be written.*another folder/);
  const disk = await openNodeDisk(join(folder, 'folder'), 'n1', true);
  rmSync(join(folder, 'folder'), { recursive: true });
  await expect(disk.write({})).rejects.toThrow(DiskProblem);
});

test.each(['$', '__proto__', 'a"b'])('restores a field named %s', async (name) => {
  const folder = scratchFolder();
  await (await openNodeDisk(folder, 'n1', true)).write({ [name]: ['ä'] });
  expect(Object.entries((await openNodeDisk(folder, 'n1', true)).contents)).toEqual([[name, ['ä']]]);
});
