import { expect, test } from 'vitest';
import { sourceOfWorkbook } from './choose-source.ts';

test.each([
  [{}, true],
  [{ publicOnly: true }, false],
  [{ solutions: false }, false],
  [{ walkthroughs: false }, false],
])('with the options %o, revealing a solution is allowed: %s', (options, expected) => {
  const source = sourceOfWorkbook('/workbook', [], { publicOnly: false, solutions: true, ...options });
  expect(source.allowsReveal).toBe(expected);
});
