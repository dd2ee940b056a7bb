import { expect, test } from 'vitest';
import { copyState, describeStateChanges } from './describe-actions.ts';

test('an append to a list that is too large to copy is not reported as a change of an old item', () => {
  const items = Array.from({ length: 1000 }, (_, i) => ({ id: i, value: { n: i } }));
  const before = copyState({ items });
  const after = copyState({ items: [...items, { id: 1000, value: { n: 0 } }] });
  expect(describeStateChanges(before, after)).toEqual([{ path: ['items'], text: 'items changes' }]);
});
