import { expect, test } from 'vitest';
import { wrong } from '../harness/trace/wrong-fact.ts';
import { differingField, inCallAt } from './wrong-facts.ts';

test('names no call if none was found', () => {
  expect(inCallAt(-1, wrong.result())).toEqual(wrong.result());
});

test('finds the first differing field, and none in a value that has no fields', () => {
  const expected = { n: [1, 'C1'], v: null };
  expect(differingField({ n: [1, 'C1'], v: 0, extra: 1 }, expected)).toEqual(['v']);
  expect(differingField({ ...expected }, expected)).toEqual([]);
  expect(differingField(null, expected)).toEqual([]);
});
