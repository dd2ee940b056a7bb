import { expect, test } from 'vitest';
import { describeType, findTypeMismatch, type Shapes } from './shapes.ts';

const shapes: Shapes = {
  Reply: { oneOf: ['undefined', 'Nack', 'Promise'] },
  Nack: { fields: { type: '"nack"', n: 'number' } },
  Promise: { fields: { type: '"promise"', votes: 'Votes' } },
  Votes: { items: 'Counts' },
  Counts: { fields: {}, otherFields: 'number' },
};

test.each([
  [undefined, undefined],
  [{ type: 'nack', n: 1, extra: null }, undefined],
  [{ type: 'promise', votes: [{ constructor: 1 }] }, undefined],
  [null, ''],
  [{ type: 'other' }, ''],
  [{ type: 'nack', n: NaN }, '.n'],
  [{ type: 'promise' }, '.votes'],
  [{ type: 'promise', votes: Object.assign([{}], { length: 2 }) }, '.votes[1]'],
  [{ type: 'promise', votes: [{ S1: '1' }] }, '.votes[0].S1'],
])('finds the mismatch of %j at %j', (value, path) => {
  expect(findTypeMismatch(value, 'Reply', shapes)?.path).toBe(path);
});

test('describes a type by its tags and required fields', () => {
  expect(describeType('Reply', shapes)).toBe('undefined or {type: "nack", n} or {type: "promise", votes}');
});
