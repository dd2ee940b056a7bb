import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decode, encode } from './json.ts';
import { isEqual } from './plain.ts';

const leaf = fc.oneof(
  fc.string(),
  fc.double(),
  fc.integer(),
  fc.boolean(),
  fc.constantFrom(null, undefined, NaN, -0, Infinity, -Infinity),
  fc.bigInt(),
);
const { plain } = fc.letrec((tie) => ({
  plain: fc.oneof(
    { maxDepth: 4 },
    leaf,
    fc.array(tie('plain')),
    fc.dictionary(fc.oneof(fc.string(), fc.constantFrom('__proto__', '$', 'v', 'u')), tie('plain')),
    fc.array(fc.tuple(leaf, tie('plain'))).map((entries) => new Map(entries)),
    fc.array(leaf).map((items) => new Set(items)),
  ),
}));

test('round-trips plain data through JSON text', async () => {
  await fc.assert(
    fc.property(plain, (value) => {
      const decoded = decode(JSON.parse(JSON.stringify(encode(value))) as never);
      expect(isEqual(decoded, value)).toBe(true);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

test('distinguishes values that JSON would conflate', () => {
  const values = [
    undefined,
    null,
    NaN,
    0,
    -0,
    '0',
    0n,
    [],
    {},
    new Map(),
    new Set(),
    { $: 'u' },
    { $: 'n', v: '-0' },
    [undefined],
    [null],
  ];
  const texts = values.map((value) => JSON.stringify(encode(value)));
  expect(new Set(texts).size).toBe(values.length);
});

test('treats __proto__ as an ordinary key', () => {
  const decoded = decode(encode(JSON.parse('{"__proto__": {"x": 1}}'))) as object;
  expect(Object.getPrototypeOf(decoded)).toBe(Object.prototype);
  expect(Object.keys(decoded)).toEqual(['__proto__']);
});

test('preserves a null prototype', () => {
  const decoded = decode(
    JSON.parse(JSON.stringify(encode(Object.assign(Object.create(null) as object, { x: 1, $: 2 })))) as never,
  ) as object;
  expect(Object.getPrototypeOf(decoded)).toBe(null);
  expect({ ...decoded }).toEqual({ x: 1, $: 2 });
});

test('rejects non-plain data and unknown tags', () => {
  expect(() => encode(() => 1)).toThrow(TypeError);
  expect(() => decode({ $: 'q' })).toThrow(TypeError);
});
