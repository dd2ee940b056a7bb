import { expect, test } from 'vitest';
import { wordsOf } from './words.ts';

test('keeps a sum together, with or without spaces', () => {
  expect(wordsOf('3f+1, 2f + 1: No-op?')).toEqual(['3f+1', '2f+1', 'no', 'op']);
});
