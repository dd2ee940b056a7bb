import { expect, test } from 'vitest';
import { headlineOf } from '../learning/report/views/failure/headline.ts';
import type { FailedTestResult } from '../grading/results/counterexample.ts';
import { withCaveat } from './caveats.ts';
import type { Failure } from './failure.ts';

test('a caveat becomes the headline of a row whose own summary says nothing', () => {
  const rows = [{ name: 'a row', got: 'it sends nothing' }];
  const failure: Failure = {
    kind: 'row',
    during: 'a row',
    rows,
    got: 'it sends nothing',
    purpose: 'A reason.',
    summary: 'It fails.',
    isSummaryNeutral: true,
  };
  const headlineWith = (caveat?: { text: string }) =>
    headlineOf(withCaveat({ verdict: 'fail', failure }, caveat) as FailedTestResult);
  expect(headlineWith()).toBe('Your code sends nothing.');
  expect(headlineWith({ text: 'Use ctx.send.' })).toBe('Use ctx.send. It fails.');
});
