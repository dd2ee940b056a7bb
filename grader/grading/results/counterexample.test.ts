import { expect, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { isSettled } from './counterexample.ts';

const steps = [
  { title: '', functions: [] },
  { title: '', functions: [], example: 'example' },
];
const pending = (suite: string, step: number, name = 'other') => ({ name, suite, step, points: 1, source: '' });
const row = { step: 2, failure: fakeFailure({ rows: [{ name: '' }] }) };
const runOf = (events: number) => ({ step: 2, failure: fakeFailure({ events, cause: { function: 'f' } }) });

test.each([
  ['a row, before a later step', row, pending('unit', 3), true],
  ['a row, before an earlier step in another process', row, pending('exhaustive', 1), false],
  ['a row, before another table', row, pending('unit', 2), false],
  ['a row, before a run', row, pending('cluster', 2), true],
  [
    'a generated row, before any suite',
    { step: 2, failure: fakeFailure({ rows: [{ name: '', tags: ['generated'] }] }) },
    pending('cluster', 2),
    false,
  ],
  ["a row, before the lesson's example", row, pending('exhaustive', 2, 'example'), false],
  ['a short run, before another', runOf(10), pending('cluster', 2), true],
  ['a long run, before another', runOf(100), pending('cluster', 2), false],
  ['a long run, before the model checker', runOf(100), pending('exhaustive', 2), true],
])('decides whether to show %s', (_, failed, next, expected) => {
  expect(isSettled('task-03-commitment', steps, [failed], [next])).toBe(expected);
});
