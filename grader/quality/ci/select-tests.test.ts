import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { sampleIn, STRIDE } from '../../testing/sample.ts';
import { GUARD_TESTS, MAIN_PATH_TESTS } from '../../testing/tiers.ts';
import { selectChanged, selectRotation, SHARES } from './select-tests.ts';
import { readTestInventory } from './test-inventory.ts';

const root = join(import.meta.dirname, '../../..');
const inventory = await readTestInventory(root);
const range = (length: number, first = 0) => Array.from({ length }, (_, i) => first + i);
const rotations = (...changed: string[]) => range(SHARES, 4711).map((n) => selectRotation(inventory, n, changed));
const everything = [...inventory.secondTier.slice(0, 30), ...glob.sync('tasks/**/task.json', { cwd: root })];
const PROOF = 'grader/quality/proof/proof.suites.test.ts';

test('each listed test exists, so that a renamed one does not start to rotate unnoticed', () => {
  const missing = [...MAIN_PATH_TESTS, ...GUARD_TESTS]
    .flatMap((pattern) => glob.generateTasks(pattern).flatMap(({ positive }) => positive))
    .filter((pattern) => glob.sync(pattern, { cwd: root }).length === 0);
  expect(missing).toEqual([]);
});

test.for([[], everything])('the rotations together cover every slow file and every task (%#)', (changed) => {
  const all = rotations(...changed);
  expect(new Set(all.flatMap(({ files }) => files))).toEqual(new Set(inventory.secondTier));
  expect(new Set(all.flatMap(({ tasks }) => tasks))).toEqual(new Set(inventory.tasks));
  for (const { files, tasks } of all) {
    expect(files).toEqual(expect.arrayContaining([PROOF, ...inventory.guards]));
    expect(files.length).toBeLessThan(0.6 * inventory.secondTier.length);
    expect(tasks.length).toBeLessThan(inventory.tasks.length / 3);
  }
});

test.for([1, 2, 4, 101])('a rotating file meets each of its %i sampled cases', (count) => {
  const file = 'grader/cli/commands/next.e2e.test.ts';
  const samples = range(SHARES * STRIDE)
    .filter((n) => selectRotation(inventory, n, []).files.includes(file))
    .map((n) => sampleIn(n, range(count)));
  expect(samples).not.toContainEqual([]);
  expect(new Set(samples.flat())).toEqual(new Set(range(count)));
});

test('every rotation has the latest changes', () => {
  const latest = ['tasks/task-19-fault-threshold/hidden/unit.test.ts', 'grader/cli/commands/next.ts'];
  for (const { tasks, files } of rotations(...latest, ...everything)) {
    expect(tasks).toContain('task-19-fault-threshold');
    expect(files).toContain('grader/cli/commands/next.e2e.test.ts');
  }
});

test('only a change to the sandbox runs all hostile cases', () => {
  expect(selectRotation(inventory, 0, ['README.md']).hasAllHostileCases).toBe(false);
  for (const { hasAllHostileCases, files } of rotations('package-lock.json')) {
    expect(hasAllHostileCases).toBe(true);
    expect(files).toContain('grader/isolate/hostile-host.e2e.test.ts');
  }
});

test('a change selects the tests of its name, its folder or its task', () => {
  const select = (path: string) => selectChanged(inventory, [path]);
  expect(select('grader/cli/commands/next.ts').files).toEqual(['grader/cli/commands/next.e2e.test.ts']);
  expect(select('grader/isolate/lock-down.ts').files).toContain('grader/isolate/hostile.e2e.test.ts');
  const { tasks, files } = select('solutions/electives/membership/mutants.ts');
  expect(tasks).toEqual(['membership']);
  expect(files).toContain(PROOF);
});
