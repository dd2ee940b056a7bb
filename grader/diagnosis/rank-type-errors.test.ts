import { expect, test } from 'vitest';
import type { TaskResult, TypeDiagnostic } from '../results/model.ts';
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
  ['a function is async, but the failure does not show that', 'vote', {}, '2 1 4 3'],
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
