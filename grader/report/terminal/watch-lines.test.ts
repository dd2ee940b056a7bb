import { expect, test } from 'vitest';
import type { Task, TaskResult, TestResult, Verdict } from '../../results/model.ts';
import { everyOutcome } from '../../testing/every-outcome.ts';
import { plain } from './paint.ts';
import { debugLines, footLines, keyLines, newsLines, occasionLine } from './watch-lines.ts';

const options = { root: '/w', width: 100, paint: plain };
const [commitment, , , , election] = everyOutcome.tasks as [TaskResult, TaskResult, TaskResult, TaskResult, TaskResult];
const task: Task = {
  id: 'task-06-live',
  folder: '/w/tasks/task-06-live',
  submission: '/w/tasks/task-06-live/li\u001bve.ts',
} as Task;

test.each([
  [{ kind: 'first' }, 'li\\u{1b}ve.ts'],
  [{ kind: 'again' }, 'li\\u{1b}ve.ts once more'],
  [{ kind: 'around' }, 'li\\u{1b}ve.ts once more, because the files that grade it have changed'],
  [{ kind: 'reset' }, 'li\\u{1b}ve.ts put back'],
  [{ kind: 'gone' }, 'li\\u{1b}ve.ts is gone'],
  [{ kind: 'saved', lines: 0 }, 'li\\u{1b}ve.ts saved, nothing changed'],
  [{ kind: 'saved', lines: null }, 'li\\u{1b}ve.ts saved'],
  [{ kind: 'saved', lines: 3 }, 'li\\u{1b}ve.ts saved, 3 lines changed'],
] as const)('the first line: %j', (occasion, line) => {
  expect(occasionLine(task, occasion, null)).toBe(line);
  expect(occasionLine(task, occasion, 1234)).toBe(occasion.kind === 'gone' ? line : `${line}: graded in 1.23 s`);
});

test('what is fixed, broken or passes for the first time, as it comes and in the end', () => {
  const known = new Map<string, Verdict | 'not-written'>([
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
    ...(finding && { failure: { summary: '', finding } }),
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
  expect(tests.flatMap((one) => newsLines(known, one.name, one, options))).toEqual([
    '  ✓ fixed: a',
    '  ✗ broken: b',
    '  ✗ still fails: c',
    '  ✓ fixed: g',
    '  ✓ passes: new',
    '  ✗ fails: newly wrong',
  ]);
  const foot = { result: { ...commitment, tests }, whyPolled: null };
  expect(footLines({ ...foot, before: known }, options)).toEqual([
    '2 tests fixed, one more test passes, 1 test broken.',
  ]);
  expect(footLines({ ...foot, before: new Map() }, options)).toEqual([]);
});

test('below the report stands what is not in it', () => {
  const foot = { before: new Map(), whyPolled: null };
  expect(footLines({ ...foot, result: commitment }, options)).toEqual([
    '4 tests did not come to an end, so the process was killed. A new one is there for your next save.',
  ]);
  expect(footLines({ ...foot, result: election }, options)).toEqual([]);
  expect(footLines({ ...foot, result: election, whyPolled: 'as --poll asks' }, options)).toEqual([
    'Your file is checked five times a second, as --poll asks.',
  ]);
});

test('a failure that has a seed can be looked into', () => {
  expect(debugLines(commitment, '/w').at(-1)).toBe('  npx grade debug task-03');
  expect(debugLines(election, '/w')).toEqual(['Nothing fails: there is nothing to look into.']);
});

test('the keys are those that help, and break between lines, not within', () => {
  const unwritten: TaskResult = {
    ...election,
    tests: [{ ...election.tests[0], verdict: 'fail', failure: { summary: '', finding: 'NOT-WRITTEN' } } as TestResult],
  };
  expect(keyLines(commitment, { ...options, width: 50 })).toEqual([
    'n next task  h hint  l list  c check all',
    'r run again  d debug  p play  x reset  q quit',
  ]);
  expect(keyLines(unwritten, options)).toEqual(['n next task  l list  c check all  r run again  x reset  q quit']);
  expect(keyLines(election, { ...options, width: 80 })).toEqual([
    'n next task  i interview  s designs  l list  c check all  r run again  q quit',
  ]);
  expect(debugLines(unwritten, '/w')).toEqual(['Nothing fails: there is nothing to look into.']);
});
