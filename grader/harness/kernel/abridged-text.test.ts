import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { abridgedString, withAbridgedStrings } from './abridged-text.ts';
import { canonicalText } from './plain.ts';

const abridge = (text: string): string => abridgedString(text, JSON.stringify);

test('drops the padding of a long string, and keeps a sentence whole', () => {
  expect(abridge('43'.padEnd(1000, '.'))).toBe('"43.......…" (1000 characters)');
  const sentence = 'The follower has no such entry. '.repeat(4);
  expect(abridge(sentence)).toBe(`"${sentence}"`);
});

test('abridges only the strings of a value', () => {
  expect(withAbridgedStrings(canonicalText({ 'a"': ['\\', 'x'.repeat(100)], 'b': 1 }))).toBe(
    '{"a\\"":["\\\\","xxxxxxx…" (100 characters)],"b":1}',
  );
});

test('long strings that differ in one character or in length are short, and still differ', async () => {
  const lengths = fc.integer({ min: 300, max: 3000 });
  await fc.assert(
    fc.property(fc.constantFrom('.', 'ab'), lengths, fc.nat(), (padding, length, position) => {
      const text = '7'.padEnd(length, padding);
      const at = position % length;
      const shown = [text, text + padding, `${text.slice(0, at)}!${text.slice(at + 1)}`].map(abridge);
      expect(new Set(shown).size).toBe(3);
      expect(Math.max(...shown.map((one) => one.length))).toBeLessThanOrEqual(80);
    }),
    { seed: 1, numRuns: 500 },
  );
});
