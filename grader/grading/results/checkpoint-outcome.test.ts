import { expect, test } from 'vitest';
import type { FailedRow } from '../../harness/suite/failure-facts.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { withRecorded } from '../../testing/recorded-result.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { behavesAsCheckpoint } from './checkpoint-outcome.ts';
import type { TaskResult, TestResult } from './model.ts';

type Ending = Partial<TestResult>;

const passes: Ending = {};
const breaks = (id: string): Ending => ({
  verdict: 'fail',
  failure: fakeFailure({ summary: '', rule: { id, name: id, source: '' } }),
});
const throws: Ending = { verdict: 'learner-error', failure: fakeFailure({ summary: '' }) };
const failsRows = (...rows: readonly (string | FailedRow)[]): Ending => ({
  verdict: 'fail',
  failure: fakeFailure({ summary: '', rows: rows.map((row) => (typeof row === 'string' ? { name: row } : row)) }),
});

/** A result in which the tests of step 4 end in this order. The first is the lesson's example. */
function resultOf(endings: Readonly<Record<string, Ending>>): TaskResult {
  const list = Object.values(endings);
  const result = steppedResult(`+ + + ${'+'.repeat(list.length)}`);
  return { ...result, tests: result.tests.map((one, i) => ({ ...one, openRows: ['open'], ...list[i - 3] })) };
}

const simple = { example: breaks('SAFE'), table: failsRows('a', 'b'), failingRun: breaks('SAFE'), passingRun: passes };
const behavesAlike = (changes: Partial<typeof simple>, checkpoint = simple): boolean =>
  behavesAsCheckpoint(withRecorded(resultOf({ ...checkpoint, ...changes }), 4, resultOf(checkpoint)), 4);

test.each<[string, Partial<typeof simple>]>([
  ['nothing differs', {}],
  ['it also fails a row that the lesson leaves open', { table: failsRows('b', 'open', 'a') }],
  ['another run misses the flaw', { failingRun: passes }],
  ['another run meets the flaw', { passingRun: breaks('SAFE') }],
  ['another failing run stops at another rule', { failingRun: breaks('LIVE') }],
])('a file behaves as the checkpoint if %s', (_, changes) => {
  expect(behavesAlike(changes)).toBe(true);
});

test.each<[string, Partial<typeof simple>]>([
  ['passes one more row', { table: failsRows('a') }],
  ['fails as many rows, but others', { table: failsRows('a', 'c') }],
  ['throws in a row', { table: failsRows('a', { name: 'b', mismatch: { kind: 'error' } }) }],
  ['fails a table that the checkpoint passes', { passingRun: failsRows('c') }],
  ['passes the example', { example: passes }],
  ['breaks another rule in the example', { example: breaks('LIVE') }],
  ['breaks a new rule in a run that the checkpoint passes', { passingRun: breaks('LIVE') }],
  ['throws in another run', { failingRun: throws }],
  ['has a test left to run', { passingRun: { verdict: 'not-run' } }],
])('a file does not behave as the checkpoint if it %s', (_, changes) => {
  expect(behavesAlike(changes)).toBe(false);
});

test('rows that depend on the seed need not be the same', () => {
  const generated = (name: string) => failsRows({ name, tags: ['generated'] });
  const afterRuns = (name: string) => ({ ...failsRows(name), events: 100 });
  for (const rows of [generated, afterRuns])
    expect(behavesAlike({ table: rows('b') }, { ...simple, table: rows('a') })).toBe(true);
});

test('in a step with only runs, each must end alike', () => {
  const checkpoint = steppedResult('+ --');
  const alike = (marks: string) => behavesAsCheckpoint(withRecorded(steppedResult(marks), 2, checkpoint), 2);
  expect(['+ --', '+ -+'].map(alike)).toEqual([true, false]);
});

test('nothing behaves as a checkpoint without a record', () => {
  expect(behavesAsCheckpoint(resultOf(simple), 4)).toBe(false);
});
