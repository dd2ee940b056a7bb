import { expect, test } from 'vitest';
import type { FoundTypeError, TaskResult, TypeDiagnostic } from '../results/model.ts';
import { rankTypeErrors } from './rank-type-errors.ts';

const errors: readonly TypeDiagnostic[] = [
  { line: 1, message: '', kind: 'async-function', functions: ['vote'] },
  { line: 2, message: '', functions: ['vote'] },
  { line: 3, message: '', kind: 'missing-await', functions: ['apply'] },
  { line: 4, message: '', kind: 'missing-field', functions: ['send'] },
];

test.each([
  ['no function is blamed', undefined, {}, '4 3 2 1'],
  ['a function lacks a field', 'send', {}, '4! 3 2 1'],
  ['a function is async, but the failure does not show that', 'vote', {}, '2! 1 4 3'],
  ['the failure shows that a function is async', 'send', { asyncFunction: 'vote' }, '4! 1! 3 2'],
  ['a value is not plain data', undefined, { finding: 'G-NOT-PLAIN' }, '3! 4 2 1'],
])('orders the errors if %s', (_, blamed, failure, expected) => {
  const result = {
    tests: [{ name: 'a', verdict: 'fail', failure: { summary: '', ...failure } }],
    counterexample: 'a',
    ...(blamed && { cause: { function: blamed } }),
  } as unknown as TaskResult;
  const ranked = rankTypeErrors(errors, result);
  expect(ranked.map(({ line, isCause }) => `${line}${isCause ? '!' : ''}`).join(' ')).toBe(expected);
});

const found: readonly FoundTypeError[] = [
  { line: 1, message: '', kind: 'missing-field', functions: ['vote'], runsOn: [1, 2] },
  { line: 3, message: '', kind: 'lint', functions: ['vote'], runsOn: [7] },
  { line: 4, message: '', functions: ['apply'], runsOn: [4] },
  { line: 5, message: 'in a type', functions: ['vote'], runsOn: [] },
];

test.each([
  ["only another function's error ran", { linesRun: [3, 4, 5] }, '4'],
  ['a warning took effect on another line', { linesRun: [4, 7] }, '3! 4'],
  ['a later line of the statement ran', { linesRun: [2] }, '1!'],
  ['the line threw', { linesRun: [], location: { file: '/book/part.ts', line: 4 } }, '4'],
  ['another file threw', { linesRun: [], location: { file: '/book/other.ts', line: 4 } }, ''],
  ['the failure was not rerun', {}, '1! 3!'],
])('puts the errors that ran first, and blames no other, if %s', (_, failure, expected) => {
  const result = {
    file: 'part.ts',
    tests: [{ name: 'a', verdict: 'fail', failure: { summary: '', ...failure } }],
    cause: { function: 'vote' },
  } as unknown as TaskResult;
  const ranked = rankTypeErrors(found, result);
  const others = ranked.slice(ranked.findIndex(({ hasRun }) => !hasRun));
  const first = ranked.slice(0, -others.length);
  expect(first.map(({ line, isCause }) => `${line}${isCause ? '!' : ''}`).join(' ')).toBe(expected);
  expect(others.filter(({ hasRun, isCause }) => hasRun !== false || isCause)).toEqual([]);
});

const misspelled: FoundTypeError = { line: 4, message: 'No such field.', functions: ['vote'], runsOn: [4] };
const ran = { linesRun: [3, 4, 5] };

test.each([
  [true, 'it ran in the blamed function', 'vote', ran],
  [true, 'it ran in an example, and no function is blamed', undefined, { ...ran, kind: 'row', rows: [] }],
  [true, 'its line threw', 'send', { error: { name: 'TypeError' }, location: { file: 'part.ts', line: 4 } }],
  [false, 'it did not run', 'vote', { linesRun: [3, 5] }],
  [false, 'another function is blamed', 'send', ran],
  [false, 'it ran in a simulation, and no function is blamed', undefined, ran],
  [false, 'correcting a slip on another line passes', 'vote', { ...ran, path: { slip: { line: 5 } } }],
])("an error in TypeScript's own words is the cause (%s) if %s", (expected, _, blamed, failure) => {
  const result = {
    file: 'part.ts',
    tests: [{ name: 'a', verdict: 'fail', failure: { summary: '', ...failure } }],
    counterexample: 'a',
    ...(blamed && { cause: { function: blamed } }),
  } as unknown as TaskResult;
  expect(rankTypeErrors([misspelled], result)[0]?.isCause ?? false).toBe(expected);
});
