import { expect, test } from 'vitest';
import { lookUp, withEntry, type LayeredRecord } from './layered-record.ts';

test('every version agrees with a Map, however many layers it has', () => {
  const keys = ['toString', '__proto__', ...Array.from({ length: 99 }, (_, i) => String(i))];
  let record: LayeredRecord<number | null> = [];
  const model = new Map<string, number | null>();
  const versions = Array.from({ length: 300 }, (_, i) => {
    const [key, value] = [keys[(7 * i + 3) % keys.length] ?? '', i % 5 === 0 ? null : i];
    record = withEntry(record, key, value);
    return [record, new Map(model.set(key, value))] as const;
  });
  expect(record.length).toBeGreaterThan(2);
  for (const [version, expected] of versions)
    expect(keys.map((key) => lookUp(version, key))).toEqual(keys.map((key) => expected.get(key)));
});
