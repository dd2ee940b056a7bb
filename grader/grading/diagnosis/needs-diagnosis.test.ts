import { expect, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { needsTypeCheck } from './needs-diagnosis.ts';

const stub = { verdict: 'fail', failure: fakeFailure({ summary: '', finding: 'NOT-WRITTEN' }) } as const;

test.each([
  ['an untouched starter', [stub, stub], false],
  ['a file whose tests were skipped', [{ verdict: 'not-run', failure: fakeFailure({ summary: 'stopped' }) }], false],
  ['a partly written file', [{ verdict: 'pass' }, stub], true],
  ['a file that fails', [{ verdict: 'fail', failure: fakeFailure({ summary: 'wrong' }) }], true],
] as const)('decides whether to type-check %s', (_, outcomes, expected) => {
  expect(needsTypeCheck(outcomes)).toBe(expected);
});
