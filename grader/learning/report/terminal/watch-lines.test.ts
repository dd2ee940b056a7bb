import { describe, expect, test } from 'vitest';
import type { Task, TaskResult, TestResult, Verdict } from '../../../grading/results/model.ts';
import { everyOutcome } from '../../../testing/every-outcome.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { plain } from './layout/paint.ts';
import { debugLines, watchFooterLines, keyLines, listPages, triggerLine, newPassLines } from './watch-lines.ts';

const options = { root: '/w', width: 100, paint: plain };
const [commitment, , , , election] = everyOutcome.tasks as [TaskResult, TaskResult, TaskResult, TaskResult, TaskResult];
const task: Task = {
  id: 'task-06-live',
  folder: '/w/tasks/task-06-live',
  submission: '/w/tasks/task-06-live/li\u001bve.ts',
} as Task;

test.each([
  [{ kind: 'first' }, 'li\\u{1b}ve.ts'],
  [{ kind: 'again' }, 'li\\u{1b}ve.ts rerun'],
  [{ kind: 'dependency-changed' }, 'li\\u{1b}ve.ts rerun, because its grading files changed'],
  [{ kind: 'reset' }, 'li\\u{1b}ve.ts reset'],
  [{ kind: 'deleted' }, 'li\\u{1b}ve.ts was deleted'],
  [{ kind: 'saved', lines: 0 }, 'li\\u{1b}ve.ts saved, nothing changed'],
  [{ kind: 'saved', lines: null }, 'li\\u{1b}ve.ts saved'],
  [{ kind: 'saved', lines: 3 }, 'li\\u{1b}ve.ts saved, 3 lines changed'],
] as const)('formats the header for %j', (trigger, line) => {
  expect(triggerLine(task, trigger, null)).toBe(line);
  expect(triggerLine(task, trigger, 1234)).toBe(trigger.kind === 'deleted' ? line : `${line}: graded in 1.23 s`);
});

test('reports fixed, broken and newly passing tests both live and in the footer', () => {
  const previous = new Map<string, Verdict | 'not-written'>([
    ['new', 'not-written'],
    ['newly wrong', 'not-written'],
    ['a', 'fail'],
    ['b', 'pass'],
    ['c', 'timeout'],
    ['d', 'pass'],
    ['e', 'pass'],
    ['f', 'pass'],
    ['g', 'fail'],
  ]);
  const test = (name: string, verdict: Verdict, finding?: string): TestResult => ({
    name,
    verdict,
    suite: 'unit',
    source: '',
    points: 1,
    runs: 1,
    events: 1,
    ...(finding && { failure: fakeFailure({ summary: '', finding }) }),
  });
  const tests = [
    test('a', 'pass'),
    test('b', 'fail'),
    test('c', 'fail'),
    test('d', 'pass'),
    test('e', 'not-run'),
    test('f', 'fail', 'NOT-WRITTEN'),
    test('g', 'pass'),
    test('nobody knew this one', 'fail'),
    test('new', 'pass'),
    test('newly wrong', 'fail'),
  ];
  const passed = tests.filter(({ verdict }) => verdict === 'pass');
  expect(passed.flatMap(({ name }) => newPassLines(previous.get(name), name, options))).toEqual([
    '  ✓ fixed: a',
    '  ✓ fixed: g',
    '  ✓ passes: new',
  ]);
  const footer = { result: { ...commitment, tests }, whyPolled: null };
  expect(watchFooterLines({ ...footer, before: previous }, options)).toEqual([
    '2 tests fixed, one more test passes, 1 test broken.',
  ]);
  expect(watchFooterLines({ ...footer, before: new Map() }, options)).toEqual([]);
});

test('notes killed processes and polling in the footer', () => {
  const footer = { before: new Map(), whyPolled: null };
  expect(watchFooterLines({ ...footer, result: commitment }, options)).toEqual([
    '4 tests did not finish, so the process was killed. Your next save uses a new process.',
  ]);
  expect(watchFooterLines({ ...footer, result: election }, options)).toEqual([]);
  expect(watchFooterLines({ ...footer, result: election, whyPolled: 'as --poll asks' }, options)).toEqual([
    'Your file is checked five times a second, as --poll asks.',
  ]);
});

test('suggests the debug command only when a test fails', () => {
  expect(debugLines(commitment)).toEqual([
    expect.stringMatching(/^To stop in a debugger .*:$/),
    '  npx grade debug task-03',
  ]);
  expect(debugLines(election)).toEqual(['No test fails, so there is nothing to debug.']);
});

test('lists only relevant keys and never wraps within an entry', () => {
  const unwritten: TaskResult = {
    ...election,
    tests: [
      {
        ...election.tests[0],
        verdict: 'fail',
        failure: fakeFailure({ summary: '', finding: 'NOT-WRITTEN' }),
      } as TestResult,
    ],
  };
  expect(keyLines(commitment, { ...options, width: 50 })).toEqual([
    'n next  h hint  l list  c check all  r rerun',
    'd debug  p play  x reset  q quit',
  ]);
  expect(keyLines(commitment, { ...options, width: 80 })).toHaveLength(1);
  expect(keyLines(election, options, undefined, false).join()).not.toContain('designs');
  expect(keyLines(unwritten, options)).toEqual(['n next  l list  c check all  r rerun  x reset  q quit']);
  expect(keyLines(election, { ...options, width: 80 })).toEqual([
    'n next  i interview  s designs  l list  c check all  r rerun  q quit',
  ]);
  expect(debugLines(unwritten)).toEqual(['No test fails, so there is nothing to debug.']);
});

describe('a list of tasks', () => {
  const rowsFrom = (first: number) => Array.from({ length: 10 }, (_, i) => `  · task-${first + i}  A title`);
  const body = ['', 'Raft', ...rowsFrom(10), '', 'Paxos', ...rowsFrom(20), '', 'Next: task-25 A title'];
  const pagesIn = (rows: number, task: string) =>
    listPages({ title: ['Title'], body, footer: ['q quit'] }, `  · ${task}  A title`, { columns: 80, rows }, plain);

  test('is one page if it fits', () => {
    expect(pagesIn(29, 'task-25')).toEqual([['Title', ...body, '', 'q quit']]);
  });

  test.each([6, 14, 23, 28])('starts at the current task in %i rows, and loses no line', (rows) => {
    for (const task of ['task-10', 'task-25']) {
      const pages = pagesIn(rows, task);
      expect(pages[0]).toEqual(expect.arrayContaining(['Title', `  · ${task}  A title`, 'q quit']));
      expect(pages.filter(({ length }) => length > rows)).toEqual([]);
      expect(pages.flat()).toEqual(expect.arrayContaining(body.filter(Boolean)));
    }
  });
});
