import { expect, test } from 'vitest';
import { loadManualMarks } from '../storage/load-manual-marks.ts';
import { listOverrides } from '../storage/merge-base.ts';
import type { ManualMark } from '../storage/settings.ts';
import { readAllStored, writeStored } from '../storage/stored.ts';
import { runClass, tasks } from '../../../testing/class/run-class.ts';
import { createTotalComparer, taskPointsOf } from './mark-totals.ts';

const [ONE, TWO] = ['task-01-one', 'task-02-two'];
const { [ONE]: WORTH = 0 } = taskPointsOf(tasks);
const files = { 'ada/one.ts': 1 };
const canvas = 'Student,ID,SIS Login ID,Section,Week 1 (501)\nPoints Possible,,,,100\nAda King,1,ada,A,\n';
const markOf = (mark: number, changes: Partial<ManualMark> = {}): ManualMark => ({
  owner: { submission: 'ada' },
  name: 'ada',
  mark,
  maximum: null,
  reason: 'Agreed.',
  ...changes,
});

test.each([
  [10, 'was 8 of 10 points, but the total is now 20. The same points give 8 of 20, and the same share gives 16 of 20.'],
  [40, 'was 8 of 40 points, but the total is now 20. The same points give 8 of 20, and the same share gives 4 of 20.'],
])('a mark in points is held if the task was worth %i', async (points, reason) => {
  const { marks, held } = await runClass(files, { manualMarks: [markOf(8, { taskPoints: { [ONE]: points } })] });
  expect(marks).toEqual(['[ada]=']);
  expect(held).toContain(reason);
});

test("a held mark is not uploaded, and its readings are also on the gradebook's scale", async () => {
  const manualMarks = [markOf(8, { taskPoints: { [ONE]: 10 } })];
  const { gradebook, held } = await runClass(files, { manualMarks, people: canvas });
  expect(gradebook?.csv).toBeNull();
  expect(held).toMatch(/8 of 20 \(40 of 100 in the gradebook\).* 16 of 20 \(80 of 100 in the gradebook\)/);
});

test("a mark on the gradebook's scale keeps its share, and is listed for checking", async () => {
  const manualMarks = [markOf(80, { maximum: 100, taskPoints: { [ONE]: 10 } })];
  const { scores, warnings } = await runClass(files, { manualMarks, people: canvas });
  expect(scores).toMatchObject([{ 'gradebook mark': '80' }]);
  expect(warnings).toMatch(/same points give 8 of 20 \(40 of 100.* It keeps its share/);
});

test.each([
  [8, 20],
  [0, 10],
])('a mark of %i of %i needs no attention', async (mark, points) => {
  const { marks, warnings } = await runClass(files, { manualMarks: [markOf(mark, { taskPoints: { [ONE]: points } })] });
  expect(marks).toEqual([`[ada]=${mark}`]);
  expect(warnings).not.toContain('set it again');
});

test('without --tasks, the total has the attempted tasks, of which a shard may show only some', async () => {
  const { out, settings } = await runClass({ ...files, 'ben/two.ts': 1 }, { bothTasks: true });
  const results = await readAllStored(out, settings.submissions);
  const compare = createTotalComparer(settings, results, tasks);
  const [forOne, forBoth] = [
    markOf(5, { taskPoints: { [ONE]: WORTH } }),
    markOf(5, { taskPoints: { [ONE]: WORTH, [TWO]: WORTH } }),
  ];
  expect(compare(forOne)).toMatchObject({ inPoints: { samePoints: 5, sameShare: 10 } });
  expect(compare(forBoth)).toBeUndefined();
  expect(createTotalComparer(settings, results.slice(0, 1), tasks)(forBoth)).toBeUndefined();
});

test('a mark stored without its total gets that of the results, is listed for checking, and stays the same override', async () => {
  const stored = await runClass(files, { manualMarks: [markOf(8)] });
  for (const one of await readAllStored(stored.out, ['ada']))
    await writeStored('/book', stored.out, {
      ...one,
      tasks: one.tasks.map((task) => ({ ...task, result: { ...task.result, maxPoints: 16 } })),
    });
  expect(await loadManualMarks(stored.out, stored.settings, tasks)).toEqual([
    markOf(8, { taskPoints: { [ONE]: 16 }, isTotalInferred: true }),
  ]);

  const manualMarks = [markOf(8, { taskPoints: { [ONE]: WORTH }, isTotalInferred: true })];
  const { marks, warnings, settings } = await runClass(files, { manualMarks });
  expect(marks).toEqual(['[ada]=8']);
  expect(warnings).toContain('counts as 8 of 20 points. An earlier version stored it without the total');
  expect(listOverrides(settings)).toEqual(listOverrides(stored.settings));
});
