import { expect, test } from 'vitest';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { describeSetback } from './setback.ts';

/** Step 1 fails in an example with these calls. The function `second` belongs to step 3. */
function setbackOf(reachedStep: number, calls: readonly string[], uncalled: readonly string[] = []): string {
  const result = steppedResult('- + + +');
  const path = {
    excerpt: [],
    calls: calls.map((name) => ({ functions: [name], lines: [] })),
    uncalled,
    usedFields: [],
  };
  const tests = result.tests.map((one) =>
    one.failure ? { ...one, failure: fakeFailure({ ...one.failure, example: [], path }) } : one,
  );
  return describeSetback({ ...result, tests, reachedStep });
}

test('names the new function that ran, and the older one that calls it', () => {
  expect(setbackOf(3, ['first'])).toBe(
    'Step 1 passed before, and you had reached step 3. This failure runs the function second from step 3. Either your change is wrong, or it has exposed an older bug in first or its helpers.',
  );
});

test('says no more than the failure shows', () => {
  expect(setbackOf(3, ['first', 'third'])).toMatch(/an older bug\.$/);
  expect(setbackOf(3, ['first'], ['second'])).toBe('Step 1 passed before, and you had reached step 3.');
  expect(setbackOf(5, ['first'])).toBe('Step 1 passed before.');
  expect(describeSetback(steppedResult('- + + +'))).toBe('');
});
