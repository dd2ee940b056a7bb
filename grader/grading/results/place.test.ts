import { expect, test } from 'vitest';
import type { Failure } from '../../explain/failure.ts';
import type { Place } from '../../explain/findings.ts';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import type { TaskResult, TestResult } from './model.ts';
import { lineToOpen, placeOf, withPlace, withStoppingLine } from './place.ts';

const SOURCE = 'const index = 7;\r\nconst entry = log[index];\r\nreturn entry.term;\r\n';
const location = { file: '/book/tasks/log.ts', line: 3, column: 14 };
const thrown = { error: { name: 'TypeError' }, location };
const cause = { function: 'termAt', line: 1 };
const call: Place = { kind: 'call', proof: 'trial', function: 'termAt', number: 2 };

function placed(details: FailureFields, rest: Partial<TaskResult> = {}, verdict: TestResult['verdict'] = 'fail') {
  const failure = { summary: '', ...details };
  const tests = [
    { name: 'a', suite: 'unit', source: '', points: 1, runs: 0, events: 0, verdict, failure: fakeFailure(failure) },
  ];
  const result = { task: 'task-01-log', title: '', file: 'tasks/log.ts', tests, points: 0, maxPoints: 1, ...rest };
  return withStoppingLine(withPlace(result), SOURCE);
}

function listing(line: number): NonNullable<Failure['path']> {
  const lines = [{ line, lastLine: line, text: '', depth: 0, notes: [] }];
  return { excerpt: [{ functions: ['termAt'], firstLine: line - 1, lines }], calls: [], uncalled: [], usedFields: [] };
}

const quotedLineOf = ({ tests }: TaskResult) => tests[0]?.failure?.stoppingLine;

test.for<[string, FailureFields, TestResult['verdict'], Place['proof']]>([
  ['threw', thrown, 'learner-error', 'throw'],
  ['changed a frozen message', { finding: 'G-ALIAS', location }, 'fail', 'throw'],
  ['was running at a timeout', { location }, 'timeout', 'timeout'],
])('the line that %s is the place if there is no other, and is quoted', ([, failure, verdict, proof]) => {
  const result = placed(failure, {}, verdict);
  expect(placeOf(result)).toEqual({ kind: 'line', proof, line: 3 });
  expect(quotedLineOf(result)).toMatchObject({ line: 3, text: 'return entry.term;' });
  expect(quotedLineOf(placed(failure, { cause }, verdict))?.line).toBe(3);
  expect(lineToOpen(result)).toBe(3);
});

test.for<[string, FailureFields, Partial<TaskResult>]>([
  ['another file threw', { ...thrown, location: { ...location, file: '/book/tasks/votes.ts' } }, {}],
  ['a position has no error', { location }, {}],
  ['the trial is doubtful', {}, { cause: { ...cause, isDoubtful: true } }],
  ['a type error is not the cause', {}, { typeErrors: [{ line: 2, message: '' }] }],
])('nothing is proven if %s', ([, failure, rest]) => {
  const result = placed(failure, rest);
  expect([placeOf(result), quotedLineOf(result), result.cause, lineToOpen(result)].filter(Boolean)).toEqual([]);
});

test('a cause without a recording proves only its function', () => {
  const result = placed({}, { cause });
  expect(placeOf(result)).toEqual({ kind: 'function', proof: 'trial', function: 'termAt' });
  expect(result.cause).toEqual(cause);
  expect(lineToOpen(result)).toBe(1);
});

test.each([3, 9])('a proven call stays the place if a line throws, whatever is listed: line %i', (line) => {
  const result = placed({ ...thrown, place: call, path: listing(line) });
  expect(placeOf(result)).toEqual(call);
  expect(lineToOpen(result)).toBe(line - 1);
  expect(quotedLineOf(result)).toBeUndefined();
});

test('the function of an endless loop is its cause', () => {
  const place: Place = { kind: 'line', proof: 'endless-loop', function: 'termAt', line: 3 };
  expect(placed({ place, path: listing(3) }).cause).toEqual({ function: 'termAt', line: 2 });
});

test('a tried slip or a type error that is the cause takes precedence over the line that threw', () => {
  const slip: Place = { kind: 'line', proof: 'slip', line: 1 };
  expect(placeOf(placed({ ...thrown, place: slip, path: listing(3) }))).toEqual(slip);
  const result = placed(thrown, { cause, typeErrors: [{ line: 2, message: '', isCause: true }] });
  expect(placeOf(result)).toEqual({ kind: 'line', proof: 'type-error', line: 2, function: 'termAt' });
});
