import glob from 'fast-glob';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { readRealBugs } from './real-bugs.ts';

const root = join(import.meta.dirname, '../../..');
const tasks = glob
  .sync('solutions/**/real-bugs', { cwd: root, onlyDirectories: true })
  .map((path) => basename(dirname(path)));

test.each(tasks)('each real bug of %s changes its design', async (task) => {
  const { designs, bugs } = await readRealBugs(root, task);
  expect(bugs).not.toEqual([]);
  expect(new Set([...designs, ...bugs].map(({ code }) => code)).size).toBe(designs.length + bugs.length);
});
