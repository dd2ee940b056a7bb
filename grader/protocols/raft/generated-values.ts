import { isRecord } from '../../harness/kernel/plain.ts';
import type { Random } from '../../harness/kernel/random.ts';
import type { Plain } from '../../harness/node/plain.ts';
import { drawList, edgeValues } from '../../harness/suite/fuzz/generators.ts';

/** Keys that collide with each other, or with JavaScript's own properties, in careless code. */
export const oddKeys: readonly string[] = [
  ...['x', 'y', 'X', ' x', '', '0', '1', '01', 'a.b', 'a:b'],
  ...['__proto__', 'constructor', 'toString', 'length'],
];

/** Values that look like replies, or like encodings of other values. */
const misleadingValues: readonly Plain[] = [
  ...['unknown', 'no such key', 'undefined', '[1,2]', '{}'],
  ...[{ ok: false, error: 'unknown' }, { type: 'error', code: 20 }, { value: null }, [['a', 1]]],
];

function drawJson(random: Random, depth: number): Plain {
  if (depth === 0 || !random.chance(0.4)) return random.pick([...edgeValues, ...misleadingValues]);
  const items = drawList(random, 3, () => drawJson(random, depth - 1));
  return random.chance(0.5) ? Object.fromEntries(items.map((item) => [random.pick(oddKeys), item])) : items;
}

/** Draws a value that a client may write: any JSON except null by itself. */
export function drawStoredValue(random: Random): Plain {
  return drawJson(random, 3) ?? 0;
}

/** Returns an equal value whose objects list their fields in the opposite order. */
export function withFieldsReversed(value: Plain): Plain {
  if (Array.isArray(value)) return value.map(withFieldsReversed);
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .toReversed()
      .map(([key, item]) => [key, withFieldsReversed(item)]),
  );
}

/** Draws a JSON value that differs from `value` in at most one place. */
export function drawSimilarValue(random: Random, value: Plain): Plain {
  if (typeof value !== 'object' || value === null)
    return random.pick([String(value), Number(value) || 0, Boolean(value), null, [value], drawJson(random, 0)]);
  const fields = Object.entries(value) as [string, Plain][];
  const at = random.between(0, Math.max(0, fields.length - 1));
  const changed = random.pick<() => [string, Plain][]>([
    () => fields.map(([key, item], i) => [key, i === at ? drawSimilarValue(random, item) : item]),
    () => fields.map(([key, item], i) => [i === at ? random.pick(oddKeys) : key, item]),
    () => fields.toSpliced(at, 1),
    () => [...fields, [random.pick(oddKeys), random.pick([null, 0, {}])]],
    () => fields.toReversed(),
  ])();
  return Array.isArray(value) === random.chance(0.15) ? Object.fromEntries(changed) : changed.map(([, item]) => item);
}
