import { expect, test } from 'vitest';
import { fakeTask } from '../../../testing/fake-task.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { taskStatuses } from '../../progress/task-status.ts';
import { mapView } from '../views/map-view.ts';
import { standingOfResult } from '../views/standing.ts';
import { taskMap } from './map-lines.ts';
import { plain } from './layout/paint.ts';

test('shows the step and the likely mistake or the question of each started task', () => {
  const tasks = ['task-01-a', 'task-02-b', 'task-03-c'].map((id) => fakeTask(id));
  const standings = new Map([
    ['task-01-a', standingOfResult(steppedResult('+ - . -', 'SWAPPED'))],
    ['task-02-b', standingOfResult({ ...steppedResult('+ + + -', 'TRAP'), isPlannedFailure: true })],
  ]);
  const progress = { 'task-01-a': { best: 1, last: 1 }, 'task-02-b': { best: 3, last: 3 } };
  const lines = taskMap(
    { tasks, broken: [] },
    progress,
    { root: '/book', width: 80, paint: plain },
    [],
    standings,
  ).lines;
  expect(lines.slice(3, 10)).toEqual([
    '  ✗ task-01  A fixture    1 of 20',
    '      Step 2 of 4: Extend',
    '      Most likely: SWAPPED',
    '  ! task-02  A fixture    3 of 20',
    '      Step 4 of 4: Break',
    '      A planned failure: Why?',
    '  · task-03  A fixture    0 of 20',
  ]);
  expect(lines.at(-1)).toBe('For a hint: npx grade hint task-01');
});

test('groups the tasks as the report and the site do', () => {
  const tasks = [
    fakeTask('task-01-a', { track: 'Raft', subtrack: 'Logs' }),
    fakeTask('task-02-b', { track: 'Raft', subtrack: 'Machines' }),
    fakeTask('task-03-c', { subtrack: 'Own' }),
    fakeTask('extra'),
  ];
  const { list } = taskMap({ tasks, broken: [] }, {}, { root: '/book', width: 80, paint: plain });
  expect(list.slice(1).filter((line) => /^\S/.test(line))).toEqual([
    'Raft',
    'Own',
    'Electives (not counted in the total)',
  ]);
  expect(mapView(taskStatuses(tasks, {})).groups.map(({ title }) => title)).toEqual(['Raft', 'Own', 'Electives']);
});
