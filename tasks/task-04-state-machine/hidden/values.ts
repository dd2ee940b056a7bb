import { drawList, edgeValues, type Random } from '#harness/suite';
import type { Plain } from '#tasks/task-04-state-machine';

/** Groups of keys that careless code confuses with each other, or with its own fields. */
const keyGroups: readonly (readonly string[])[] = [
  ['a', 'b', 'c'],
  ['a', 'A', 'a ', ''],
  ['1', '01', '1.0', '10', '9'],
  ['__proto__', 'constructor', 'toString'],
  ['toJSON', 'length', 'hasOwnProperty', 'valueOf'],
  ['lastApplied', 'index', 'next', 'size'],
  ['ok', 'value', 'error', 'op', 'key'],
  ['a', 'a.b', 'a/b', 'ab', '$a', '_a'],
  ['a,b', 'a:b', 'a=b', 'a"', 'a\\', 'a\n'],
  ['é', 'e\u0301', '😀', '😁'],
  ['Aa', 'BB', 'aA'],
  ['', 'null', 'undefined'],
  ['1', '2'].map((end) => 'k'.repeat(300) + end),
];

export const drawKeys = (random: Random): readonly string[] => random.pick(keyGroups);

const unusualValues: readonly Plain[] = [
  ...[0.1 + 0.2, 1e21, 1e-9, Number.MAX_SAFE_INTEGER, 'undefined', '[]', '2020-01-01T00:00:00.000Z', ' a\n', '"\\'],
  { ok: false, error: 'no such key' },
  [[[[[[[{ a: 1, b: 2 }]]]]]]],
  Array.from({ length: 120 }, (_, i) => i % 11),
  'long'.repeat(300),
];

/** Draws a JSON value. */
export function drawValue(random: Random, depth = 3): Plain {
  const kind = random.between(0, depth === 0 ? 2 : 5);
  if (kind < 3) return random.pick(kind === 2 && depth >= 2 ? unusualValues : edgeValues);
  if (kind === 3) return drawList(random, 3, () => drawValue(random, depth - 1));
  const keys = drawKeys(random);
  return Object.fromEntries(drawList(random, 3, () => [random.pick(keys), drawValue(random, depth - 1)]));
}

const fieldsOf = (value: object): [string, Plain][] => Object.entries(value) as [string, Plain][];

/** Draws a value that differs from `value` in at most one detail. */
export function drawLookAlike(random: Random, value: Plain): Plain {
  if (typeof value !== 'object' || value === null) return random.pick(scalarLookAlikes(value));
  const fields = fieldsOf(value);
  if (fields.length === 0 || !random.chance(0.65)) return random.pick(containerLookAlikes(value));
  const [key, item] = random.pick(random.chance(0.5) ? fields : fields.slice(-1));
  const changed = drawLookAlike(random, item);
  return Array.isArray(value) ? value.with(Number(key), changed) : Object.fromEntries([...fields, [key, changed]]);
}

function scalarLookAlikes(value: Plain): readonly Plain[] {
  const common = [JSON.stringify(value), [value], null];
  if (typeof value === 'number')
    return [value + 1, value * (1 + Number.EPSILON), value + 2 ** 32, 0 - value, ...common];
  if (typeof value === 'string')
    return [`${value} `, value.toUpperCase(), value.replace(/.$/u, '?'), value.normalize('NFD'), ...common];
  return [Number(value), !value, '', ...common];
}

function containerLookAlikes(value: object): readonly Plain[] {
  const fields = fieldsOf(value);
  const items = fields.map(([, item]) => item);
  if (Array.isArray(value))
    return [items.slice(0, -1), [...items, items.at(-1) ?? null], items.toReversed(), Object.fromEntries(fields)];
  const variants: (readonly [string, Plain])[][] = [
    fields.slice(1),
    [...fields, ['extra', null]],
    fields.map(([key, item], i) => [i === 0 ? `${key}2` : key, item]),
    fields.map(([key], i) => [key, items.at(i - 1)]),
  ];
  return [...variants.map((variant) => Object.fromEntries(variant)), items, fields];
}
