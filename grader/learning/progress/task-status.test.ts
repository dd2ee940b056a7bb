import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { progressAfterRun, withCurrentTask } from './scores.ts';
import { countedStatuses, currentElective, unmetPrerequisites, nextTask, taskStatuses } from './task-status.ts';
import { fakeTask } from '../../testing/fake-task.ts';

const tasks = [
  fakeTask('task-01-a'),
  fakeTask('task-02-b', { needs: ['task-03-c'] }),
  fakeTask('task-03-c', { needs: ['task-01-a'] }),
];
const { tasks: shipped } = await discover(join(import.meta.dirname, '../../..'));
const done = { best: 20, last: 20 };

function next(progress: Parameters<typeof taskStatuses>[1]): string | undefined {
  return nextTask(taskStatuses(tasks, progress))?.task.id;
}

test('suggests tasks in numeric order, each after its prerequisites', () => {
  expect(next({})).toBe('task-01-a');
  expect(next({ 'task-01-a': done })).toBe('task-03-c');
  expect(next({ 'task-01-a': done, 'task-03-c': done })).toBe('task-02-b');
  expect(next({ 'task-01-a': done, 'task-02-b': done, 'task-03-c': done })).toBeUndefined();
});

test('prefers a started task, unless it waits for another', () => {
  const progress = { 'task-03-c': { best: 4, last: 0 } };
  expect(nextTask(taskStatuses([fakeTask('task-01-a'), fakeTask('task-03-c')], progress))?.task.id).toBe('task-03-c');
  expect(next(progress)).toBe('task-01-a');
});

test('after tasks 2 and 13, leads to what task 14 waits for, unless the learner chooses task 14', () => {
  const solved = { 'task-02-log-matching': done, 'task-13-paxos-safety': { ...done, here: true } } as const;
  expect(nextTask(taskStatuses(shipped, solved))?.task.id).toBe('task-11-paxos-prepare');
  const chosen = withCurrentTask(solved, 'task-14-multi-paxos');
  expect(nextTask(taskStatuses(shipped, chosen))?.task.id).toBe('task-14-multi-paxos');
});

test('in any edition, suggests a task that waits only if the learner chose it or none is ready', async () => {
  const some = fc.subarray([...shipped]);
  const one = fc.option(fc.constantFrom(...shipped), { nil: undefined });
  const property = fc.property(some, some, some, one, one, (edition, solved, begun, current, left) => {
    const scores = Object.fromEntries([
      ...begun.map(({ id }) => [id, { best: 4, last: 4 }] as const),
      ...solved.map(({ id }) => [id, done] as const),
    ]);
    const statuses = taskStatuses(edition, current ? withCurrentTask(scores, current.id) : scores);
    const open = countedStatuses(statuses).filter(({ task, isDone }) => !isDone && task !== left);
    const ready = open.filter((status) => unmetPrerequisites(status, statuses).length === 0);
    const found = nextTask(statuses, left);
    if (open.length === 0) expect(found).toBeNull();
    else expect(ready.length === 0 || found?.isCurrent ? open : ready).toContain(found);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test('suggests a task even if the prerequisites form a cycle', () => {
  const cycle = [fakeTask('task-01-a', { needs: ['task-02-b'] }), fakeTask('task-02-b', { needs: ['task-01-a'] })];
  expect(nextTask(taskStatuses(cycle, {}))?.task.id).toBe('task-01-a');
  expect(nextTask(taskStatuses([...cycle, fakeTask('task-03-c')], {}))?.task.id).toBe('task-03-c');
});

test('continues after skipped tasks and returns to them last', () => {
  const long = ['1-a', '2-b', '3-c', '4-d', '5-e'].map((name) => fakeTask(`task-0${name}`));
  const after = (progress: Parameters<typeof taskStatuses>[1]): string | undefined =>
    nextTask(taskStatuses(long, progress))?.task.id;
  const begun = { best: 4, last: 4 };
  expect(after({ 'task-01-a': begun, 'task-04-d': { best: 0, last: 0, here: true } })).toBe('task-04-d');
  expect(after({ 'task-01-a': begun, 'task-04-d': { ...done, here: true } })).toBe('task-05-e');
  expect(after({ 'task-01-a': begun, 'task-04-d': done, 'task-05-e': { ...done, here: true } })).toBe('task-01-a');
  // Nothing was skipped between these two.
  expect(after({ 'task-01-a': begun, 'task-02-b': { ...done, here: true } })).toBe('task-01-a');
});

test("lists a task's unfinished prerequisites, except those that the edition leaves out", () => {
  const waiting = taskStatuses(
    [fakeTask('task-04-d'), fakeTask('task-05-e', { needs: ['task-03-c', 'task-04-d'] })],
    {},
  );
  expect(waiting.map((one) => unmetPrerequisites(one, waiting))).toEqual([[], ['task-04-d']]);
});

test('suggests an elective in an edition that has nothing else', () => {
  const statuses = taskStatuses([fakeTask('leases'), fakeTask('locks')], { leases: done, 'task-01-a': done });
  expect(nextTask(statuses)?.task.id).toBe('locks');
});

test("caps a stored score at the task's current maximum", () => {
  expect(taskStatuses(tasks.slice(0, 1), { 'task-01-a': { best: 25, last: 25 } })).toMatchObject([
    { last: 20, best: 20, max: 20, isDone: true, started: true },
  ]);
});

test('leaving an unfinished task suggests the next ready one, or else the next unfinished one', () => {
  const leaving = (index: number, progress: Parameters<typeof taskStatuses>[1]): string | undefined =>
    nextTask(taskStatuses(tasks, progress), tasks[index])?.task.id;
  const begun = { 'task-01-a': { best: 4, last: 4, here: true } } as const;
  expect([0, 1, 2].map((index) => leaving(index, begun))).toEqual(['task-02-b', 'task-01-a', 'task-01-a']);
  expect(leaving(0, { 'task-01-a': done })).toBe('task-03-c');
  expect(leaving(1, { 'task-01-a': done, 'task-03-c': done })).toBeUndefined();
});

test('an elective is never the next task, and keeps the place among the numbered tasks', () => {
  const all = [...tasks, fakeTask('leases')];
  const graded = (task: string) => [{ task, points: 5, tests: [] } as unknown as TaskResult];
  const during = progressAfterRun(all, { 'task-03-c': { best: 0, last: 0, here: true } }, graded('leases'));
  expect(nextTask(taskStatuses(all, during))?.task.id).toBe('task-03-c');
  expect(currentElective(taskStatuses(all, during))?.task.id).toBe('leases');
  expect(currentElective(taskStatuses(all, progressAfterRun(all, during, graded('task-03-c'))))).toBeNull();
  expect(nextTask(taskStatuses(all, Object.fromEntries(tasks.map(({ id }) => [id, done]))))).toBeNull();
});
