import { expect, test } from 'vitest';
import { formatMessage, formatValue } from './format-value.ts';

const write = (value: unknown) => ({ type: 'write', key: 'x', value, clientId: 'C1', seq: 2 });

test.each([
  [{ term: 2, granted: true }, '{term: 2, granted: true}'],
  [['S1', '1', '', 'null', null, 1n], '["S1", "1", "", "null", null, 1n]'],
  [[1336.4501621583477, 0.001], '[1336.45, 0.001]'],
  [new Map([['S2', new Set([1])]]), 'Map {"S2" => Set {1}}'],
  ['7'.padEnd(1000, '.'), '"7.......…"'],
  [write('7'.padEnd(1000, '.')), 'write x = 7.......… (C1, request 2)'],
  [{ type: 'read', key: 'x', round: 4 }, '{type: "read", key: "x", round: 4}'],
  [Array.from({ length: 30 }, (_, term) => ({ term })), '[{term: 0}, {term: 1}, … 28 more]'],
])('formats value %#', (value, text) => {
  expect(formatValue(value)).toBe(text);
});

test("abbreviates a message's entries, and keeps the fields after them", () => {
  const entries = Array.from({ length: 70 }, (_, i) => ({ term: 1, request: write(i) }));
  expect(formatMessage({ type: 'Append', term: 3, entries, commit: 0 } as never)).toBe(
    'Append(term: 3, entries: [{term: 1, request: write x = 0 (C1, request 2)}, … 69 more], commit: 0)',
  );
});
