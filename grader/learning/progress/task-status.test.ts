import { expect, test } from 'vitest';
import type { TaskResult } from '../../grading/results/model.ts';
import { progressAfterRun } from './scores.ts';
import { currentElective, unmetPrerequisites, nextTask, taskStatuses } from './task-status.ts';
import { fakeTask } from '../../testing/fake-task.ts';

const tasks = [
  fakeTask('task-01-a'),
  fakeTask('task-02-b', { needs: ['task-03-c'] }),
  fakeTask('task-03-c', { needs: ['task-01-a'] }),
];
const done = { best: 20, last: 20 };

function next(progress: Parameters<typeof taskStatuses>[1]): string | undefined {
  return nextTask(taskStatuses(tasks, progress))?.task.id;
}

test('suggests tasks in numeric order, regardless of prerequisites', () => {
  expect(next({})).toBe('task-01-a');
  expect(next({ 'task-01-a': done })).toBe('task-02-b');
  expect(next({ 'task-01-a': done, 'task-02-b': done })).toBe('task-03-c');
  expect(next({ 'task-01-a': done, 'task-02-b': done, 'task-03-c': done })).toBeUndefined();
});

test('prefers a started task', () => {
  expect(next({ 'task-01-a': done, 'task-03-c': { best: 4, last: 0 } })).toBe('task-03-c');
  expect(next({ 'task-01-a': { best: 0, last: 0 }, 'task-03-c': { best: 4, last: 0 } })).toBe('task-03-c');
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

test('leaving an unfinished task suggests the next unfinished one', () => {
  const leaving = (index: number, progress: Parameters<typeof taskStatuses>[1]): string | undefined =>
    nextTask(taskStatuses(tasks, progress), tasks[index])?.task.id;
  const begun = { 'task-01-a': { best: 4, last: 4, here: true } } as const;
  expect([0, 1, 2].map((index) => leaving(index, begun))).toEqual(['task-02-b', 'task-03-c', 'task-01-a']);
  expect(leaving(0, { 'task-01-a': done })).toBe('task-02-b');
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
