import { expect, test } from 'vitest';
import { stubRemarkOf } from '../../learning/report/views/next-view.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { withLeftoverStubs } from './leftover-stubs.ts';

const CALL = "return notWritten('first'); // Replace this line.";

function diagnosed(before: string, after: string) {
  const result = steppedResult('.');
  const location = { file: result.file, line: 5, column: 1 };
  const failure = { summary: '', finding: 'NOT-WRITTEN', unwritten: 'first', location };
  const source = ['/** Runs if', ' * asked. */', 'export function first(n: number): void {', before, CALL, after, '}'];
  return withLeftoverStubs(
    { ...result, tests: result.tests.map((one) => ({ ...one, failure: fakeFailure(failure) })) },
    source.join('\n'),
  );
}

test.each([
  ['after a statement', 'n++;', ''],
  ['before a statement', '', 'n++;'],
  ['in a branch', 'if (n > 0) { n--; } else {', '}'],
])('reports a call of notWritten %s', (_, before, after) => {
  const result = diagnosed(before, after);
  expect(result.typeErrors).toMatchObject([{ line: 5, kind: 'lint' }]);
  expect(stubRemarkOf(result)).toBe('Line 5 still calls notWritten.');
});

test.each(['', '// if (n > 0) n--;'])('accepts a stub that has only "%s"', (comment) => {
  expect(diagnosed(comment, comment).typeErrors).toBeUndefined();
});
