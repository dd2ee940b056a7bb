import { isEqual, isObject } from '../kernel/plain.ts';
import { keyText, valueText } from './value-text.ts';

/** Stands for a member that doesn't exist, as opposed to one that is undefined. */
export const absent = Symbol('absent');

export const orUndefined = (value: unknown): unknown => (value === absent ? undefined : value);

/** A field of a record, or an item of a collection. An array's length is a member too. */
export interface Member {
  readonly parent: object;
  readonly key: unknown;
  /** The code that reads it, such as `.term`, `[2]` or `.has("S1")`. */
  readonly accessor: string;
}

export interface Difference {
  /** Empty for the whole value. */
  readonly path: readonly Member[];
  readonly before: unknown;
  readonly after: unknown;
}

/** Lists where two values of plain data differ. Two records or collections of one kind are split into their members if `shouldDescend` says so. */
export function diffValues(
  before: unknown,
  after: unknown,
  shouldDescend: (before: object, after: object) => boolean,
  path: readonly Member[] = [],
): readonly Difference[] {
  if (isEqual(before, after)) return [];
  if (!isObject(before) || !isObject(after) || kindOf(before) !== kindOf(after) || !shouldDescend(before, after))
    return [{ path, before, after }];
  const [old, current] = [membersOf(before), membersOf(after)];
  return [...new Map([...current, ...old])].flatMap(([accessor, [key]]) => {
    const [from, to] = [old, current].map((members) => (members.get(accessor) ?? [key, absent])[1]);
    return diffValues(from, to, shouldDescend, [...path, { parent: after, key, accessor }]);
  });
}

const kindOf = (value: object): string => Object.prototype.toString.call(value);

type Entry = readonly [key: unknown, value: unknown];

/** Returns the members by their accessors. */
function membersOf(value: object): ReadonlyMap<string, Entry> {
  if (Array.isArray(value))
    return new Map<string, Entry>([
      ['.length', ['length', value.length]],
      ...Array.from(value, (item, i) => [`[${i}]`, [i, item]] as const),
    ]);
  if (value instanceof Set) return new Map([...value].map((item) => [`.has(${valueText(item)})`, [item, true]]));
  if (value instanceof Map) return new Map([...value].map((entry) => [`.get(${valueText(entry[0])})`, entry]));
  return new Map(
    Object.entries(value).map((entry) => {
      const name = keyText(entry[0]);
      return [/^[a-z_$]/i.test(name) ? `.${name}` : `[${name}]`, entry];
    }),
  );
}
