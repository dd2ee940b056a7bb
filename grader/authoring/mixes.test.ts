import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { designsIn } from '../workbook/designs-in.ts';
import { discover } from '../workbook/discover.ts';
import { mixesOf } from './mixes.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const { tasks } = await discover(root);
const capstones = tasks.filter(({ own }) => own !== undefined);

test('every design of every earlier task is in some mix under a capstone, in an order that the seed draws', () => {
  expect(capstones.length).toBeGreaterThan(0);
  for (const capstone of capstones) {
    const mixes = mixesOf(root, capstone, 1);
    const used = new Set(mixes.flatMap(({ task }) => (task.own ?? []).map(({ submission }) => submission)));
    expect(used).toEqual(new Set(capstone.own?.flatMap(({ id }) => [...(designsIn(root, id)?.values() ?? [])])));
    expect(mixes.every(({ task }) => task.own?.length === capstone.own?.length)).toBe(true);
    expect(mixesOf(root, capstone, 1)).toEqual(mixes);
    expect(mixesOf(root, capstone, 2)).not.toEqual(mixes);
  }
});

test('other tasks need none', () => {
  expect(tasks.filter((task) => !capstones.includes(task)).flatMap((task) => mixesOf(root, task, 1))).toEqual([]);
});
