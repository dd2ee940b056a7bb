import { expect, test } from 'vitest';
import { nearest } from './nearest.ts';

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
