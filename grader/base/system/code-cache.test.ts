import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { loadWithCodeCache } from './code-cache.ts';

async function load(folder: string, value: number) {
  const file = join(folder, 'module.cjs');
  writeFileSync(file, `module.exports = () => ${value};`);
  const store = loadWithCodeCache(file, folder);
  const result = (createRequire(file)(file) as () => number)();
  await store();
  return result;
}

const bytecodeIn = (folder: string) =>
  join(folder, readdirSync(folder).find((name) => name.endsWith('.bytecode')) ?? 'none');

test('reuses bytecode, but not for another source of the same length', async () => {
  const folder = scratchFolder();
  await load(folder, 1);
  const { ino } = statSync(bytecodeIn(folder));
  expect(await load(folder, 1)).toBe(1);
  expect(statSync(bytecodeIn(folder)).ino).toBe(ino);
  expect(await load(folder, 2)).toBe(2);
});

test('replaces damaged bytecode', async () => {
  const folder = scratchFolder();
  await load(folder, 1);
  const damaged = readFileSync(bytecodeIn(folder)).fill(255, 64);
  writeFileSync(bytecodeIn(folder), damaged);
  expect(await load(folder, 1)).toBe(1);
  expect(readFileSync(bytecodeIn(folder)).equals(damaged)).toBe(false);
});
