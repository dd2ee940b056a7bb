import { expect, test } from 'vitest';
import { fakeTask } from '../../testing/fake-task.ts';
import { taskStatuses } from '../../progress/task-status.ts';
import { mapView } from './map-view.ts';

const tasks = [
  fakeTask('task-01-one', { subtrack: 'A' }),
  fakeTask('task-02-two', { subtrack: 'A', needs: ['task-01-one'] }),
  fakeTask('task-03-three', { subtrack: 'B', needs: ['task-01-one', 'task-02-two'] }),
  fakeTask('task-04-four', { subtrack: 'B', needs: ['task-01-one', 'task-02-two', 'task-03-three'] }),
];
const tasksAfter = (progress: Readonly<Record<string, number>>) =>
  mapView(
    taskStatuses(tasks, Object.fromEntries(Object.entries(progress).map(([id, best]) => [id, { best, last: best }]))),
  ).subtracks.flatMap(({ stations }) => stations);

test('marks a task as done, begun, ready, or waiting for its latest prerequisite', () => {
  const standings = (progress: Readonly<Record<string, number>>): string[] =>
    tasksAfter(progress).map(({ state, standing, isNext }) => `${state}: ${standing}${isNext ? ', next' : ''}`);
  expect(standings({})).toEqual(['ready: ready, next', 'waiting: after 1', 'waiting: after 2', 'waiting: after 3']);
  expect(standings({ 'task-01-one': 20, 'task-03-three': 5 })).toEqual([
    'done: 20 of 20',
    'ready: ready',
    'begun: 5 of 20, next',
    'waiting: after 3',
  ]);
  expect(standings({ 'task-01-one': 20, 'task-02-two': 20, 'task-03-three': 20, 'task-04-four': 20 }).at(-1)).toBe(
    'done: 20 of 20',
  );
});

test('reserves a row for each subtrack heading', () => {
  expect(tasksAfter({}).map(({ row }) => row)).toEqual([2, 3, 5, 6]);
});

test('does not wait for a task that the edition leaves out', () => {
  const stations = mapView(taskStatuses(tasks.slice(2), {})).subtracks.flatMap((subtrack) => subtrack.stations);
  expect(stations.map(({ standing }) => standing)).toEqual(['ready', 'after 3']);
});
