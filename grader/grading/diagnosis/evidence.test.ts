import { describe, expect, test } from 'vitest';
import { encode } from '../../harness/kernel/json.ts';
import type { FailedRow } from '../../harness/suite/failure-facts.ts';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import type { TaskResult, TestResult } from '../results/model.ts';
import { exampleRun } from '../../testing/example-run.ts';
import { readEvidence } from './evidence.ts';

function testResult(name: string, verdict: TestResult['verdict'], failure?: FailureFields): TestResult {
  return {
    name,
    suite: 'unit',
    source: 's',
    points: 1,
    verdict,
    runs: 1,
    events: 1,
    ...(failure && { failure: fakeFailure(failure) }),
  };
}

function taskResult(...tests: TestResult[]): TaskResult {
  return { task: 'task-03-commitment', title: 't', file: 'f.ts', tests, points: 0, maxPoints: 1 };
}

const failing = (failure: FailureFields, name = 'a'): TestResult =>
  testResult(name, 'fail', { summary: 's', ...failure });
const evidenceFromRows = (...rows: FailedRow[]) => readEvidence(taskResult(failing({ rows })));

describe('returns no evidence for an uninformative result', () => {
  test.each<[string, TaskResult]>([
    ['all passed', taskResult(testResult('a', 'pass'))],
    ['a problem with the file', { ...taskResult(failing({})), problem: { kind: 'syntax', message: 'm' } }],
    ['the file failed to load', taskResult(failing({ atLoad: true }))],
    ['not written', taskResult(failing({ finding: 'NOT-WRITTEN' }))],
    ...(['timeout', 'memory', 'output-limit', 'crashed', 'not-run', 'grader-error'] as const).map(
      (verdict): [string, TaskResult] => [verdict, taskResult(testResult('a', verdict, { summary: 's' }))],
    ),
  ])('%s', (_what, result) => {
    expect(readEvidence(result)).toBeUndefined();
  });
});

test('ignores a test that timed out, but uses the other tests', () => {
  const evidence = readEvidence(
    taskResult(
      failing({ rule: { id: 'LC', name: 'n', source: 's' } }),
      testResult('b', 'timeout', { summary: 's' }),
      testResult('c', 'pass'),
    ),
  );
  expect([evidence?.failed('a'), evidence?.failed('b'), evidence?.passed('b'), evidence?.passed('c')]).toEqual([
    true,
    false,
    false,
    true,
  ]);
  expect([evidence?.broke('LC'), evidence?.broke('LM'), evidence?.found('G-ALIAS')]).toEqual([true, false, false]);
});

test("takes a row's values from its data, whatever its message says", () => {
  const mismatch = { kind: 'result', actual: 7, expected: 5 };
  const evidence = evidenceFromRows(
    { name: 'compared', about: 'result of quorumMatch', got: 'reworded', expected: 'five', mismatch },
    { name: 'checked', got: 'a judge says: 7', expected: '5' },
    { name: 'silent' },
    { name: 'no result', about: 'result of f', mismatch: { kind: 'result', expected: { a: 1 } } },
  );
  expect(evidence?.rows().map(({ name, about, value, should }) => [name, about, value, should])).toEqual([
    ['compared', 'result of quorumMatch', 7, 5],
    ['checked', '', undefined, undefined],
    ['silent', '', undefined, undefined],
    ['no result', 'result of f', undefined, { a: 1 }],
  ]);
});

test('filters rows by test, name and outcome text', () => {
  const evidence = evidenceFromRows(
    { name: 'held: 3, 0', got: 'result of f: 3', expected: '0' },
    { name: 'other', got: 'x' },
  );
  const names = (where: Parameters<NonNullable<typeof evidence>['rows']>[0]): unknown =>
    evidence?.rows(where).map(({ name }) => name);
  expect(names({ test: 'a' })).toEqual(['held: 3, 0', 'other']);
  expect(names({ test: 'b' })).toEqual([]);
  expect(names({ name: 'held' })).toEqual(['held: 3, 0']);
  expect(names({ name: /^oth/, got: /x/ })).toEqual(['other']);
  expect(names({ got: /result/ })).toEqual(['held: 3, 0']);
});

test('has empty observations without a trace', () => {
  expect(readEvidence(taskResult(failing({})))).toMatchObject({
    answers: [],
    elections: [],
    lateSends: [],
    unpersistedCommands: [],
    lateChanges: [],
  });
});

test('ignores a truncated trace', () => {
  const [begin, ...events] = exampleRun();
  const truncatedBegin = { ...begin, after: { events: 700, stopped: {} } };
  const electionsIn = (trace: readonly unknown[]): unknown =>
    readEvidence(taskResult(failing({ trace: encode(trace) })))?.elections;
  expect(electionsIn([begin, ...events])).toHaveLength(1);
  expect(electionsIn([truncatedBegin, ...events])).toEqual([]);
});

test('matches thrown errors by message, except those classified as a finding', () => {
  const thrown = (summary: string, overrides: FailureFields = {}): TestResult =>
    testResult('a', 'learner-error', { summary, ...overrides });
  expect(readEvidence(taskResult(thrown('The code threw Error: x')))?.threw(/threw Error/)).toBe(true);
  expect(readEvidence(taskResult(thrown('The code threw Error: x')))?.threw(/nobody awaits/)).toBe(false);
  expect(readEvidence(taskResult(thrown('changed in place', { finding: 'G-ALIAS' })))?.threw(/changed/)).toBe(false);
  expect(readEvidence(taskResult(failing({ summary: 'The code threw' })))?.threw(/threw/)).toBe(false);
});

test('leaves out the tests and rows that stop at a stub', () => {
  const rows = [
    { name: 'x', got: '1' },
    { name: 'y', got: 'f is not written yet', mismatch: { kind: 'not-written' } },
  ];
  const evidence = readEvidence(taskResult(failing({ rows }), failing({ finding: 'NOT-WRITTEN' }, 'stub')));
  expect(evidence?.rows().map(({ name }) => name)).toEqual(['x']);
  expect(evidence?.failed('stub')).toBe(false);
});

test('includes the function at fault when it is known', () => {
  const cause = { function: 'onClientCommand' };
  expect(readEvidence({ ...taskResult(failing({})), cause })?.cause).toBe(cause);
  expect(readEvidence(taskResult(failing({})))?.cause).toBeUndefined();
});

test('selects rows by tag, kind, field and details', () => {
  const evidence = evidenceFromRows(
    { name: 'a', tags: ['x'], mismatch: { kind: 'state', field: 'promised.round' } },
    { name: 'b', tags: ['x', 'y'], mismatch: { kind: 'late', details: { by: 2 } } },
    { name: 'c' },
  );
  const filters = [
    { tag: 'x' },
    { tag: ['y', 'z'] },
    { withoutTag: 'y' },
    { kind: 'late' },
    { field: 'promised' },
    { field: 'prom' },
    { details: { by: 2 } },
  ];
  const selected = filters.map((filter) =>
    evidence
      ?.rows(filter)
      .map(({ name }) => name)
      .join(''),
  );
  expect(selected).toEqual(['ab', 'b', 'ac', 'b', 'a', '', 'b']);
});

test('exposes scenario tags and thrown errors', () => {
  const error = { name: 'TypeError' };
  const evidence = readEvidence(taskResult(testResult('a', 'learner-error', { summary: '', tags: ['split'], error })));
  expect([evidence?.failedScenario('split'), evidence?.failedScenario('calm'), evidence?.errors]).toEqual([
    true,
    false,
    [error],
  ]);
});

test.each([
  ['a', 'b'],
  ['Title A', 'Title B'],
])('finds the tests %s and %s', (failed, passed) => {
  const evidence = readEvidence(
    taskResult(
      { ...failing({ rows: [{ name: 'row', got: '' }] }), title: 'Title A' },
      { ...testResult('b', 'pass'), title: 'Title B' },
    ),
  );
  expect([evidence?.failed(failed), evidence?.passed(passed), evidence?.failed(passed)]).toEqual([true, true, false]);
  expect(evidence?.rows({ test: failed })).toMatchObject([{ test: 'a' }]);
  expect(evidence?.rows({ test: passed })).toEqual([]);
  expect([failed, passed].map((name) => evidence?.rows().some(evidence.inTest(name)))).toEqual([true, false]);
});
