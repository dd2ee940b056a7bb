import { expect, test } from 'vitest';
import { needsTypeCheck } from './needs-diagnosis.ts';

const stub = { verdict: 'fail', failure: { summary: '', finding: 'NOT-WRITTEN' } } as const;

test.each([
  ['an untouched starter', [stub, stub], false],
  ['a file whose tests were skipped', [{ verdict: 'not-run', failure: { summary: 'stopped' } }], false],
  ['a partly written file', [{ verdict: 'pass' }, stub], true],
  ['a file that fails', [{ verdict: 'fail', failure: { summary: 'wrong' } }], true],
] as const)('decides whether to type-check %s', (_, outcomes, expected) => {
  expect(needsTypeCheck(outcomes)).toBe(expected);
});
