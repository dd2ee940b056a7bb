import { expect, test } from 'vitest';
import { taskStatuses } from '../../progress/task-status.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { mapView } from './map-view.ts';

const tasks = [
  fakeTask('task-01-one', { subtrack: 'A' }),
  fakeTask('task-02-two', { subtrack: 'A', needs: ['task-01-one'] }),
  fakeTask('task-03-three', { subtrack: 'B', needs: ['task-01-one', 'task-02-two'] }),
  fakeTask('task-04-four', { subtrack: 'B', needs: ['task-01-one', 'task-02-two', 'task-03-three'] }),
];
const rowsOf = (view: ReturnType<typeof mapView>) => view.groups.flatMap(({ rows }) => rows);

test("shows a task's points, or the latest prerequisite that it waits for", () => {
  const standings = (points: Readonly<Record<string, number>>): string[] => {
    const progress = Object.fromEntries(Object.entries(points).map(([id, best]) => [id, { best, last: best }]));
    return rowsOf(mapView(taskStatuses(tasks, progress))).map(
      (row) => `${row.state}: ${row.points}${row.isNext ? ', next' : ''}`,
    );
  };
  expect(standings({})).toEqual([
    'not-begun: ready, next',
    'not-begun: after 1',
    'not-begun: after 2',
    'not-begun: after 3',
  ]);
  expect(standings({ 'task-01-one': 20, 'task-03-three': 5 })).toEqual([
    'solved: 20 of 20',
    'not-begun: ready, next',
    'begun: 5 of 20',
    'not-begun: after 3',
  ]);
});

test('does not wait for a task that the edition leaves out', () => {
  expect(rowsOf(mapView(taskStatuses(tasks.slice(2), {}))).map(({ points }) => points)).toEqual(['ready', 'after 3']);
});

function rowAfter(result: ReturnType<typeof steppedResult>, stored = { last: result.points, step: { number: 1 } }) {
  const tests = result.tests.map(({ name, suite, points, source, step = 1 }) => ({
    name,
    suite,
    points,
    source,
    step,
  }));
  const task = fakeTask(result.task, { steps: result.steps ?? [], tests });
  const [row] = rowsOf(mapView(taskStatuses([task], { [task.id]: { best: stored.last, ...stored } }), [result]));
  return { ...row, marks: row?.steps.map(({ mark }) => mark || '·').join('') };
}

test('a failing task has its step, its failure and its mistake, even without a point', () => {
  expect(rowAfter(steppedResult('- - . -', 'SWAPPED'))).toMatchObject({
    state: 'failing',
    points: '0 of 4',
    marks: '✗···',
    step: 'Step 1 of 4: Write',
    failure: 'It is wrong.',
    mistake: 'SWAPPED',
  });
});

test('a planned failure shows its question, and not its mistake', () => {
  expect(rowAfter({ ...steppedResult('+ + + -', 'TRAP'), isPlannedFailure: true })).toMatchObject({
    state: 'planned',
    marks: '✓✓✓!',
    question: 'Why?',
    mistake: '',
  });
});

test('a stub is no failure, and a graded starter is not begun', () => {
  expect(rowAfter(steppedResult('+ + . -'))).toMatchObject({ state: 'begun', step: 'Step 3 of 4: Add', failure: '' });
  expect(rowAfter(steppedResult('. . . .'))).toMatchObject({ state: 'not-begun', step: '', points: 'ready' });
});

test('a file that does not load is failing, and passes no step', () => {
  const problem = { kind: 'syntax', message: 'a.ts:3: Expected ")"\nmore' } as const;
  expect(rowAfter({ ...steppedResult('- - - -'), problem })).toMatchObject({
    state: 'failing',
    marks: '····',
    failure: 'a.ts:3: Expected ")"',
  });
});

test('ignores a result whose points an import has replaced', () => {
  expect(rowAfter(steppedResult('- - . -', 'SWAPPED'), { last: 2, step: { number: 3 } })).toMatchObject({
    state: 'begun',
    marks: '✓✓··',
    step: 'Step 3 of 4: Add',
    mistake: '',
  });
});

test('the strip and the list have the same groups, and only the list has the electives', () => {
  const all = [
    fakeTask('task-01-a', { track: 'Raft', subtrack: 'Logs' }),
    fakeTask('task-02-b', { track: 'Raft', subtrack: 'Stores' }),
    fakeTask('task-03-c', { subtrack: 'Paxos' }),
    fakeTask('leases'),
  ];
  const { tracks, groups } = mapView(taskStatuses(all, {}));
  expect(groups.map(({ title }) => title)).toEqual(['Raft', 'Paxos', 'Electives']);
  expect(tracks).toEqual(groups.slice(0, 2));
});

/** Shows the result after the task's tests have changed. */
function viewWithTests(result: ReturnType<typeof steppedResult>, names: readonly string[]) {
  const tests = names.map((name) => ({ name, suite: 'unit', points: 1, source: '', step: parseInt(name) }));
  const task = fakeTask(result.task, { steps: result.steps ?? [], tests });
  return mapView(taskStatuses([task], { [task.id]: { best: result.points, last: result.points } }), [result]);
}

test('a planned failure has its own entry in the legend', () => {
  const result = { ...steppedResult('+ + + -'), isPlannedFailure: true } as const;
  const { markCounts, changed } = viewWithTests(result, ['1.1', '2.1', '3.1', '4.1']);
  expect(markCounts).toEqual([{ state: 'planned', text: '1 failing as planned' }]);
  expect(changed).toBe('');
  expect(viewWithTests({ ...result, mayBeAttempted: true }, ['1.1', '2.1', '3.1', '4.1']).markCounts).toEqual([
    { state: 'planned', text: '1 failing, perhaps as planned' },
  ]);
});

test('a new test reopens a solved task in the header, the legend and the row, which says why', () => {
  const view = viewWithTests(steppedResult('+ + + +'), ['1.1', '2.1', '2.2', '3.1', '4.1']);
  expect(view).toMatchObject({
    tasksDone: '0 of 1 task done',
    markCounts: [{ text: '1 in progress' }],
    changed: 'The tests of task-01 have changed since it was graded. Run: npx grade task-01',
    next: { state: 'begun', points: '4 of 5 (tests changed)' },
  });
  expect(view.next?.steps.map(({ state }) => state)).toEqual(['passed', 'open', 'passed', 'passed']);
});

test('the header and the legend also agree after the only failing test is removed', () => {
  expect(viewWithTests(steppedResult('+ + + +-'), ['1.1', '2.1', '3.1', '4.1'])).toMatchObject({
    tasksDone: '1 of 1 task done',
    markCounts: [{ text: '1 solved' }],
    regradeCommand: 'npx grade task-01',
  });
});
