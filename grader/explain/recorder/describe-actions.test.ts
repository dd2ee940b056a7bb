import { expect, test } from 'vitest';
import { copyState, describeStateChanges } from './describe-actions.ts';

test('an append to a list that is too large to copy is not reported as a change of an old item', () => {
  const items = Array.from({ length: 1000 }, (_, i) => ({ id: i, value: { n: i } }));
  const before = copyState({ items });
  const after = copyState({ items: [...items, { id: 1000, value: { n: 0 } }] });
  expect(describeStateChanges(before, after)).toEqual([{ path: ['items'], text: 'items changes' }]);
});

test('a list that loses its first items is not reported as a change of the others', () => {
  const items = Array.from({ length: 9 }, (_, i) => ({ id: i, name: `the item with the number ${i}` }));
  const [change] = describeStateChanges(copyState({ items }), copyState({ items: items.slice(7) }));
  expect(change?.text).toBe('items keeps the last 2 of its 9 items');
});
