import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { differingLines } from './differing-lines.ts';

const text = (...lines: string[]): string => lines.map((line) => `${line}\n`).join('');

test('returns the larger of the added and removed line counts', () => {
  expect(differingLines(text('a', 'b', 'c'), text('a', 'b', 'c'))).toBe(0);
  expect(differingLines(text('a', 'x', 'y', 'c'), text('a', 'b', 'c'))).toBe(2);
  expect(differingLines(text('a'), text('a', 'b', 'c'))).toBe(2);
  expect(differingLines(text('b', 'a', 'b', 'c'), text('a', 'b', 'x', 'c'))).toBe(1);
  expect(differingLines('', text('a'))).toBe(1);
  expect(differingLines('a', text('a'))).toBe(0);
});

test('counts inserted lines exactly, at any position', async () => {
  const lines = fc.array(fc.constantFrom<string>('a', 'b', 'c'), { maxLength: 12 });
  const inserted = fc.array(fc.tuple(fc.nat(), fc.constantFrom('new', 'newer')), { maxLength: 6 });
  await fc.assert(
    fc.property(lines, inserted, (base, insertions) => {
      const longer = [...base];
      for (const [position, line] of insertions) longer.splice(position % (longer.length + 1), 0, line);
      expect(differingLines(text(...longer), text(...base))).toBe(insertions.length);
    }),
    { seed: 1 },
  );
});
