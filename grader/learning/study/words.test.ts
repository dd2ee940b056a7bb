import { expect, test } from 'vitest';
import { correctTypo, wordsOf } from './words.ts';

test('keeps a sum together, with or without spaces', () => {
  expect(wordsOf('3f+1, 2f + 1: No-op?')).toEqual(['3f+1', '2f+1', 'no', 'op']);
});

test('corrects only likely typos', () => {
  const words = ['nil', 'FLP', 'term', 'block', 'quorum', 'linearizability'];
  const correct = (typed: readonly string[]): unknown => typed.map((word) => correctTypo(word, words));
  expect(correct(['tern', 'Qourum', 'quorm', 'linerizabilty'])).toEqual([
    'term',
    'quorum',
    'quorum',
    'linearizability',
  ]);
  expect(correct(['WAL', 'CAP', 'nul', 'time', 'clock', ''])).toEqual([null, null, null, null, null, null]);
  expect(correctTypo('figure 2', ['Figure 8'])).toBeNull();
});
