import { canonicalText, isEqual, isObject, sortedCopy } from '../kernel/plain.ts';
import { abridgedValue, valueText, keyText } from './value-text.ts';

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

/** A part in which two values differ. A side is undefined if its value has no such part. */
export interface ValueDifference {
  /** Such as `log[2].command`; empty for the whole value. */
  readonly path: string;
  readonly got: string | undefined;
  readonly expected: string | undefined;
}

/** Parts up to this length are shown whole, which gives a difference some context. */
const WHOLE_LENGTH_MAX = 24;
const LISTED_MAX = 4;

type Formatter = (value: unknown) => string;

/** Lists the parts in which two values of plain data differ. Parts that would look alike are shown in full. */
export function differencesOf(
  got: unknown,
  expected: unknown,
  path = '',
  formatPart: Formatter = valueText,
): readonly ValueDifference[] {
  return diffValues(got, expected, isEitherLong).map(({ path: members, before, after }) => {
    const accessors = members.map(({ accessor }) => accessor).join('');
    const absentText = members.at(-1)?.parent instanceof Set ? 'false' : undefined;
    const textOf = (value: unknown): string | undefined => (value === absent ? absentText : formatPart(value));
    const format = textOf(before) === textOf(after) ? canonicalText : textOf;
    return {
      path: path === '' ? accessors.replace(/^\./, '') : path + accessors,
      got: format(before),
      expected: format(after),
    };
  });
}

const isEitherLong = (...values: readonly object[]): boolean =>
  values.some((value) => valueText(value).length > WHOLE_LENGTH_MAX);

/** Formats one side of a difference, such as `log[2].term 3` or `no log[4]`. */
export function describeSide(path: string, text: string | undefined): string {
  return text === undefined ? `no ${path}` : `${path} ${text}`.trimStart();
}

/** The texts of an actual and an expected value. */
export type Sides = Readonly<Record<'got' | 'expected', string>>;

/** A value, and the words that introduce it. */
export interface QuotedValue {
  readonly lead: string;
  readonly value: unknown;
}

/** A longer text doesn't fit on its line of a report. */
export const SIDE_LENGTH_MAX = 66;

/** Formats two values for a report. If either is too long, both are reduced to their differing parts. */
export function contrastValues(got: QuotedValue, expected: QuotedValue): Sides {
  const sidesIn = (format: Formatter): Sides => ({
    got: got.lead + format(sortedCopy(got.value)),
    expected: expected.lead + format(sortedCopy(expected.value)),
  });
  const whole = sidesIn(abridgedValue);
  const isLong = Math.max(whole.got.length, whole.expected.length) > SIDE_LENGTH_MAX;
  const shown = (isLong && differingPartsOf(got, expected)) || whole;
  return shown.got === shown.expected ? sidesIn(canonicalText) : shown;
}

/** Returns the parts in which two collections differ, if there are any. */
export function differingPartsOf(got: QuotedValue, expected: QuotedValue): Sides | undefined {
  if (!isObject(got.value) || !isObject(expected.value)) return undefined;
  const parts = listSides(differencesOf(sortedCopy(got.value), sortedCopy(expected.value)));
  return parts.got === '' ? undefined : { got: got.lead + parts.got, expected: expected.lead + parts.expected };
}

/** Lists each side's differing parts, one per line. */
export function listSides(differences: readonly ValueDifference[]): Sides {
  return {
    got: listFirst(differences.map((one) => describeSide(one.path, one.got))),
    expected: listFirst(differences.map((one) => describeSide(one.path, one.expected))),
  };
}

/** Describes how the value called `name` differs from the expected one, with one line per differing part. */
export function describeDifferences(name: string, got: unknown, expected: unknown): string {
  return listFirst(
    differencesOf(got, expected, name).map(
      (one) => `${one.path} is ${one.got ?? 'missing'}; expected ${one.expected ?? 'it to be absent'}`,
    ),
  );
}

function listFirst(lines: readonly string[]): string {
  const rest = lines.length - LISTED_MAX;
  return (rest > 1 ? [...lines.slice(0, LISTED_MAX), `(${rest} more differences)`] : lines).join('\n');
}
