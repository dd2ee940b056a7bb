import { expect, test } from 'vitest';
import { OutputError, print, takeGuardViolation, takeOutput } from './guard.ts';

test('keeps the first 200 lines of output and throws beyond the size limit', () => {
  print(['short\n'.repeat(150_000)]);
  print(['more']);
  expect(takeOutput()).toEqual(Array.from({ length: 200 }, () => 'short'));
  expect(() => print(['x'.repeat(2 ** 20)])).toThrow(OutputError);
  expect(takeGuardViolation()).toBeInstanceOf(OutputError);
  expect(takeOutput()).toEqual([]);
});
