import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { maxPointsOf } from '../../../grading/results/points.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { resolveScheme } from '../planning/resolve-scheme.ts';
import { withScheme } from './scheme.ts';

const taskWith = (id: string, tests: readonly (readonly [string, number])[]) =>
  fakeTask(id, { tests: tests.map(([name, points]) => ({ name, points, suite: 'unit', source: 'Raft §5' })) });
const tasks = [
  taskWith('task-03-one', [
    ['counts a majority', 12],
    ['survives a crash', 8],
  ]),
  taskWith('task-04-two', [
    ['applies in order', 15],
    ['survives a crash', 5],
  ]),
];
const resolve = (args: object, stored = {}) => resolveScheme(args, stored, { root: '/book', cwd: '/book', tasks });

test("the tests' shares add up to the weight, and each is within a hundredth of its proportion", async () => {
  const points = fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 20 });
  await fc.assert(
    fc.property(points, fc.integer({ min: 100, max: 100_000 }), (list, hundredths) => {
      const task = taskWith(
        'task-03-one',
        list.map((one, i) => [`test ${i}`, one]),
      );
      const weight = hundredths / 100;
      const weighted = withScheme([task], { weights: { [task.id]: weight } });
      expect(maxPointsOf(weighted)).toBe(weight);
      for (const [i, share] of weighted.flatMap(({ manifest }) => manifest.tests).entries())
        expect(Math.abs(share.points - (weight * Number(list[i])) / maxPointsOf([task]))).toBeLessThan(0.01);
    }),
    { seed: 1 },
  );
});

test('a task without a weight loses the points of an omitted test, and one with a weight keeps its worth', () => {
  const omitted = resolve({ omitTest: '3: crash' });
  expect(withScheme(tasks, omitted).map((task) => maxPointsOf([task]))).toEqual([12, 20]);
  const weighted = resolve({ weights: 'two=12.5, task-03=30' }, omitted);
  expect(withScheme(tasks, weighted).map((task) => maxPointsOf([task]))).toEqual([30, 12.5]);
});

test('omitted tests accumulate until `none`', () => {
  const first = resolve({ omitTest: 'in order' });
  expect(resolve({ omitTest: 'majority' }, first).omittedTests?.map((one) => one.test)).toEqual([
    'counts a majority',
    'applies in order',
  ]);
  expect(resolve({ omitTest: ['none', 'majority'] }, first).omittedTests).toHaveLength(1);
  expect(resolve({ omitTest: 'none', weights: 'none' }, resolve({ weights: 'all=10' }, first))).toEqual({});
});

test.each([
  [{ weights: '3=2' }, 'no points for task-04'],
  [{ weights: '3=2,4=1' }, '--weights task-03=20,task-04=10'],
  [{ weights: '3=60%,4=40%' }, 'not `3=60%`'],
  [{ weights: '3=20,4=0' }, 'not `4=0`'],
  [{ weights: '3=20,5=20' }, 'not one of the tasks'],
  [{ weights: ['3=20,4=20', '3=10'] }, 'task-03 twice'],
  [{ omitTest: 'crash' }, 'task-04: survives a crash'],
  [{ omitTest: '4:' }, 'task-04: applies in order'],
  [{ omitTest: 'snapshots' }, 'No assigned test'],
  [{ omitTest: ['majority', '3:crash'] }, 'No test of task-03 would earn points'],
])('%j is refused', (args, message) => {
  expect(() => resolve(args)).toThrow(message);
});

test('a stored scheme that no longer fits is refused, and a task that is not assigned keeps its omitted tests', () => {
  expect(() => resolve({}, { weights: { 'task-03-one': 30 } })).toThrow('no points for task-04');
  expect(() => resolve({}, { omittedTests: [{ task: 'task-03-one', test: 'gone' }] })).toThrow('no longer has');
  const omittedTests = [{ task: 'task-01-x', test: 'a' }];
  expect(resolve({}, { weights: { 'task-01-x': 30 }, omittedTests })).toEqual({ omittedTests });
});
