import { expect, test } from 'vitest';
import { wrong } from '../harness/trace/wrong-fact.ts';
import { differingFieldPath, attributeToCall } from './wrong-facts.ts';

test('names no call if none was found', () => {
  expect(attributeToCall(-1, wrong.result())).toEqual(wrong.result());
});

test('finds the first differing field, and none in a value that has no fields', () => {
  const expected = { n: [1, 'C1'], v: null };
  expect(differingFieldPath({ n: [1, 'C1'], v: 0, extra: 1 }, expected)).toEqual(['v']);
  expect(differingFieldPath({ ...expected }, expected)).toEqual([]);
  expect(differingFieldPath(null, expected)).toEqual([]);
});
