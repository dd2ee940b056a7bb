import { expect, test } from 'vitest';
import { correctTypo, nearest } from './typos.ts';

test.each([
  ['id', ['to', 'from']],
  ['x', ['y', 'to']],
  ['key', ['seq', 'op']],
  ['command', ['commitIndex']],
])('%s is no misspelling of %j', (word, candidates) => {
  expect(nearest(word, candidates)).toBeNull();
});

test.each([
  ['form', ['to', 'from'], 'from'],
  ['too', ['to', 'from'], 'to'],
  ['ID', ['to', 'id'], 'id'],
  ['lgo', ['log', 'term'], 'log'],
  ['comitIndx', ['matchIndex', 'commitIndex'], 'commitIndex'],
  ['terms', ['team', 'term'], 'term'],
])('corrects %s', (word, candidates, correction) => {
  expect(nearest(word, candidates)).toBe(correction);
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
