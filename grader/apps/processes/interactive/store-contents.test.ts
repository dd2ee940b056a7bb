import { expect, test } from 'vitest';
import { describeKeys } from './store-messages.ts';
import { StoreContents } from './store-contents.ts';

const put = (key: string, length = 1) => ({ type: 'write', key: `"${key}"`, value: 'v'.repeat(length) }) as const;
const storeWith = (puts: readonly ReturnType<typeof put>[]) =>
  new StoreContents(puts.map((call) => ({ call, result: { type: 'write_ok' } })));
const manyPuts = (count: number, length?: number) => Array.from({ length: count }, (_, i) => put(`k${i}`, length));

test.each([
  ['key has 1,001', [], put('k'.repeat(1000)), put('k'.repeat(1001))],
  ['value has 100,001', [], put('x', 100_000), put('x', 100_001)],
  ['20,000 keys', manyPuts(20_000), put('k1', 5), put('x')],
  ['1,000,000 characters', manyPuts(10, 99_997), put('x', 9), put('x', 10)],
])('refuses only beyond the limit: %s', (message, stored, allowed, refused) => {
  const contents = storeWith(stored);
  expect(contents.findExceededLimit(allowed)).toBeUndefined();
  expect(contents.findExceededLimit(refused)).toContain(message);
});

test('a store beyond the limits can be read and made smaller', () => {
  const key = 'k'.repeat(2000);
  const contents = storeWith([put(key, 1_100_000)]);
  expect(contents.findExceededLimit({ type: 'read', key: `"${key}"` })).toBeUndefined();
  expect(contents.findExceededLimit(put(key))).toBeUndefined();
  contents.record(put(key), undefined);
  expect(contents.isOverLimit).toBe(true);
  contents.record(put(key), { type: 'write_ok' });
  expect(contents.isOverLimit).toBe(false);
});

test('lists keys, and marks one in doubt until a read finds it', () => {
  const contents = storeWith([put('k10'), put('k9'), put('other')]);
  contents.record({ type: 'cas', key: '"k1"', from: 1, to: 2 }, { type: 'error', code: 20 });
  contents.record(put('k2'), undefined);
  contents.record(put('k9'), undefined);
  expect(describeKeys(contents, 'k')[1]).toBe('k2 (outcome unknown), k9, k10');
  contents.record({ type: 'read', key: '"k2"' }, { type: 'read_ok', value: 'v' });
  expect(describeKeys(contents, '')[1]).toBe('k2, k9, k10, other');
  expect(describeKeys(storeWith(manyPuts(130)), '')[2]).toContain('30 more');
});
