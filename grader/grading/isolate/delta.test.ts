import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encode } from '../../harness/kernel/json.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import { applyDelta, deltaOf } from './delta.ts';

const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(0, -0, 'a', null, undefined, new Set([1])),
    fc.array(tie('value'), { maxLength: 3 }),
    { weight: 4, arbitrary: fc.dictionary(fc.constantFrom('a', 'b', '1', '$', '__proto__'), tie('value')) },
  ),
}));

test('a delta reproduces nested values with their prototypes and the order of their keys', async () => {
  await fc.assert(
    fc.property(value, value, (first, second) => {
      const before = frozenCopy({ own: first });
      const after = frozenCopy({ own: second }, before);
      const received = applyDelta(before, JSON.parse(JSON.stringify(deltaOf(before, after))));
      expect(JSON.stringify(encode(received))).toBe(JSON.stringify(encode(after)));
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('the unchanged parts of a nested object are not sent', () => {
  const before = frozenCopy({ slots: { 1: { votes: ['kept'] }, 2: { votes: ['kept'] } } });
  const after = frozenCopy({ slots: { 1: { votes: ['kept'] }, 2: { votes: ['kept', 'new'] } } }, before);
  expect(JSON.stringify(deltaOf(before, after))).not.toContain('kept');
  expect(applyDelta(before, deltaOf(before, after))).toEqual(after);
});
