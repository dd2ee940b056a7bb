import { expect, test } from 'vitest';
import { OutputError, print, takeOffence, takeOutput } from './guard.ts';

test('of very many printed lines the first are kept, up to a limit beyond which printing ends the code', () => {
  print(['short\n'.repeat(150_000)]);
  print(['more']);
  expect(takeOutput()).toEqual(Array.from({ length: 200 }, () => 'short'));
  expect(() => print(['x'.repeat(2 ** 20)])).toThrow(OutputError);
  expect(takeOffence()).toBeInstanceOf(OutputError);
  expect(takeOutput()).toEqual([]);
});
