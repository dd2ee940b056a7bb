import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { designsIn } from '../../grading/workbook/solutions.ts';
import { buildMixes } from './variants.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { tasks } = await discover(root);
const capstones = tasks.filter(({ own }) => own !== undefined);

test('uses every design of every earlier task in some capstone mix, in an order set by the seed', () => {
  expect(capstones.length).toBeGreaterThan(0);
  for (const capstone of capstones) {
    const mixes = buildMixes(root, capstone, 1);
    const used = new Set(mixes.flatMap(({ task }) => (task.own ?? []).map(({ submission }) => submission)));
    expect(used).toEqual(new Set(capstone.own?.flatMap(({ id }) => [...(designsIn(root, id)?.values() ?? [])])));
    expect(mixes.every(({ task }) => task.own?.length === capstone.own?.length)).toBe(true);
    expect(buildMixes(root, capstone, 1)).toEqual(mixes);
    expect(buildMixes(root, capstone, 2)).not.toEqual(mixes);
  }
});

test('builds no mixes for tasks that are not capstones', () => {
  expect(tasks.filter((task) => !capstones.includes(task)).flatMap((task) => buildMixes(root, task, 1))).toEqual([]);
});
