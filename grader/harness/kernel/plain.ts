// Copies share their unchanged parts, so comparing references finds what a step changed. A node in a real process has
// no trace, so it copies only what it persists or sends.

/** Thrown when a value that must be plain data contains something else, such as a function or class instance. */
export class NotPlain extends Error {
  readonly path: string;

  constructor(path: string, description: string) {
    const advice =
      ADVICE.get(description) ??
      'Use only plain data (primitives, arrays, plain objects, Map, Set), which can be copied, sent and written to disk.';
    super(`${describePath(path)} holds ${description}. ${advice}`);
    this.name = 'NotPlain';
    this.path = path;
  }
}

/** Longer paths are truncated in error messages. */
const PATH_LENGTH_MAX = 100;

const PROMISE = 'a promise instead of data';
const ITERATOR = 'an iterator instead of data';

const ADVICE: ReadonlyMap<string, string> = new Map([
  [PROMISE, 'Did you forget await?'],
  [ITERATOR, 'Did you forget toArray()?'],
]);

/** Turns `the state.own.notes` into `In the state, own.notes`, and `the reply` into `The reply`. */
function describePath(path: string): string {
  const shown = path.length > PATH_LENGTH_MAX ? `${path.slice(0, PATH_LENGTH_MAX)}…` : path;
  return shown.includes('.') ? `In ${shown.replace('.', ', ')}` : shown.charAt(0).toUpperCase() + shown.slice(1);
}

/** A base class whose constructor returns its argument, so a subclass can add private fields to any object. */
const ReturnsArgument = function (object: object): object {
  return object;
} as unknown as new (object: object) => object;

/**
 * Marks the deep-frozen copies made by this module, which can be shared instead of copied again. The constructor adds a
 * private field to the given object. That field is invisible, unforgeable, and much faster to check than a WeakSet.
 */
class FrozenMark extends ReturnsArgument {
  /** One field for all that is cached, because each private field slows every copy. */
  #cache: { text?: string; fields?: readonly unknown[]; items?: readonly unknown[] } | undefined = undefined;

  static isOn(value: object): boolean {
    return #cache in value;
  }

  /** Caches the canonical text of a marked value, because a run serializes each entry and message many times. */
  static textOf(value: object, make: (value: object) => string): string {
    return #cache in value ? ((value.#cache ??= {}).text ??= make(value)) : make(value);
  }

  /** Caches a marked item's `flattenFields`, because each step compares every log entry with its copy. */
  static fieldsOf(value: object): readonly unknown[] {
    return #cache in value ? ((value.#cache ??= {}).fields ??= flattenFields(value)) : [];
  }

  /** Returns a marked array's items in an ordinary array, because V8 is slower to read a frozen one. */
  static itemsOf(list: readonly unknown[]): readonly unknown[] {
    const value: object = list;
    return #cache in value ? ((value.#cache ??= {}).items ??= [...list]) : list;
  }
}

/**
 * Lists a record's keys, each followed by its value and, for an object, that value's own list. The list is empty for
 * other objects, and if there are numeric keys, which would slow `hasFields` for all records.
 */
function flattenFields(value: object): readonly unknown[] {
  const fields: unknown[] = [];
  if (!isRecord(value)) return fields;
  for (const key of Object.keys(value)) {
    if (/^\d/.test(key)) return [];
    const item = fieldOf(value, key);
    fields.push(key, item, isObject(item) && FrozenMark.fieldsOf(item));
  }
  return fields;
}

/** Whether `live` matches a list from `flattenFields`. May return false for an equal value. */
function hasFields(live: unknown, fields: readonly unknown[]): boolean {
  if (!isObject(live) || fields.length === 0) return false;
  let at = 0;
  for (const key in live) {
    if (at === fields.length || key !== fields[at]) return false;
    const item = live[key];
    const nested = fields[at + 2] as readonly unknown[] | false;
    if (!isSame(item, fields[at + 1]) && !(nested && hasFields(item, nested))) return false;
    at += 3;
  }
  return at === fields.length;
}

/** A fast equality check for an item of an array or Map. False means that a full comparison is needed. */
function isSurelyUnchanged(live: unknown, before: unknown): boolean {
  return isSame(live, before) || (isObject(before) && hasFields(live, FrozenMark.fieldsOf(before)));
}

const DEPTH_MAX = 200;

/**
 * Returns a deep-frozen copy of `live`, or throws `NotPlain` with `name` as the root of the path. Parts that equal
 * those of `before` (an earlier copy) are reused, so `copy === before` means that nothing changed.
 */
export function frozenCopy<T>(live: T, before?: T, name = 'the value'): T {
  const copy = copyAny(live, before, 0);
  if (copy === notPlain) throw findNotPlain(live, name);
  return copy as T;
}

/** Returned instead of a copy if the value contains non-plain data. `findNotPlain` then locates that data. */
const notPlain = Symbol('not plain data');

/** Compares and copies in one pass, because most of a state is unchanged between steps. */
function copyAny(live: unknown, before: unknown, depth: number): unknown {
  if (typeof live !== 'object' || live === null)
    return typeof live === 'function' || typeof live === 'symbol' ? notPlain : live;
  if (live === before) return live;
  if (FrozenMark.isOn(live)) return before !== undefined && isEqual(live, before) ? before : live;
  if (depth > DEPTH_MAX) return notPlain;
  if (Array.isArray(live)) return copyItems(live, Array.isArray(before) ? before : undefined, depth + 1);
  if (live instanceof Map) return copyMap(live, before instanceof Map ? before : undefined, depth + 1);
  if (live instanceof Set) return isEqual(live, before) ? before : copySet(live, depth + 1);
  return copyFields(live as Record<string, unknown>, isRecord(before) ? before : undefined, depth + 1);
}

/** Describes a non-plain value, or returns '' for a plain one. Does not inspect children. */
function describeNotPlain(value: unknown, depth: number): string {
  if (typeof value === 'function' || typeof value === 'symbol') return `a ${typeof value}`;
  if (typeof value !== 'object' || value === null) return '';
  if (depth > DEPTH_MAX) return `a value nested more than ${DEPTH_MAX} deep, or one that contains itself`;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return '';
  if (value instanceof Promise) return PROMISE;
  if (isPlainObject(value)) return '';
  return value instanceof Iterator ? ITERATOR : `an instance of ${nameOfClass(value)}`;
}

function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function nameOfClass(value: object): string {
  const name: unknown = (value.constructor as { name?: unknown } | undefined)?.name;
  return typeof name === 'string' && name !== '' ? name : 'a class';
}

/** Returns an error for the first non-plain value, searching depth first. */
function findNotPlain(value: unknown, path: string, depth = 0): NotPlain {
  const description = describeNotPlain(value, depth);
  if (description !== '' || typeof value !== 'object' || value === null) return new NotPlain(path, description);
  const children: [string, unknown][] = isCollection(value)
    ? membersOf(value).map((item): [string, unknown] => [path, item])
    : Object.entries(value).map(([key, item]): [string, unknown] => [`${path}.${key}`, item]);
  const faulty = children.find(([, item]) => containsNotPlain(item, depth + 1));
  return faulty ? findNotPlain(faulty[1], faulty[0], depth + 1) : new NotPlain(path, description);
}

function containsNotPlain(value: unknown, depth: number): boolean {
  if (describeNotPlain(value, depth) !== '') return true;
  if (typeof value !== 'object' || value === null) return false;
  const items: unknown[] = isCollection(value) ? membersOf(value) : Object.values(value);
  return items.some((item) => containsNotPlain(item, depth + 1));
}

type Collection = ReadonlyMap<unknown, unknown> | ReadonlySet<unknown>;

function isCollection(value: unknown): value is Collection {
  return value instanceof Map || value instanceof Set;
}

/** Returns a Set's items, or a Map's keys and values. */
function membersOf(value: Collection): unknown[] {
  return value instanceof Map ? [...value.keys(), ...value.values()] : [...value.values()];
}

function markAndFreeze(copy: object): object {
  new FrozenMark(copy);
  return Object.freeze(copy);
}

/** `Object.is` with a fast path for the common case of strictly equal values other than 0. */
function isSame(a: unknown, b: unknown): boolean {
  return a === b ? a !== 0 || Object.is(a, b) : Number.isNaN(a) && Number.isNaN(b);
}

/** Sentinel for "no difference found yet". The first differing child is saved so that it is not copied twice. */
const noDifference = Symbol('nothing that differs');

const LONG_LIST = 6;

/**
 * Counts the leading objects that are surely unchanged. This loop sees only lists such as logs, so V8 can specialize its
 * comparison for objects.
 */
function countUnchangedObjects(live: readonly unknown[], before: readonly unknown[], length: number): number {
  if (!isObject(before[0])) return 0;
  const items = FrozenMark.itemsOf(before);
  let count = 0;
  for (; count < length; count++) {
    const item = live[count];
    const old = items[count];
    if (!isObject(item) || !isObject(old) || (item !== old && !hasFields(item, FrozenMark.fieldsOf(old)))) break;
  }
  return count;
}

function copyItems(live: readonly unknown[], before: readonly unknown[] | undefined, depth: number): unknown {
  let equalCount = 0;
  let firstChanged: unknown = noDifference;
  if (before) {
    const shared = Math.min(live.length, before.length);
    if (shared >= LONG_LIST) equalCount = countUnchangedObjects(live, before, shared);
    while (equalCount < shared && firstChanged === noDifference) {
      const old: unknown = before[equalCount];
      const item = isSurelyUnchanged(live[equalCount], old) ? old : copyAny(live[equalCount], old, depth);
      if (isSame(item, old)) equalCount++;
      else firstChanged = item;
    }
    if (equalCount === live.length && equalCount === before.length) return before;
  }
  // `slice` preserves the holes of a sparse array.
  const copy = live.slice();
  for (let i = 0; i < live.length; i++) {
    const item =
      i < equalCount
        ? before?.[i]
        : i === equalCount && firstChanged !== noDifference
          ? firstChanged
          : copyAny(live[i], before?.[i], depth);
    if (item === notPlain) return notPlain;
    if (item !== live[i]) copy[i] = item;
  }
  return markAndFreeze(copy);
}

function copyFields(
  live: Record<string, unknown>,
  before: Record<string, unknown> | undefined,
  depth: number,
): unknown {
  let equalCount = 0;
  let firstChanged: unknown = noDifference;
  if (before) {
    let hasChanged = false;
    // Hot path: for-in avoids allocating a key array, and most fields need only an identity check.
    for (const key in live) {
      const old = fieldOf(before, key);
      const value = fieldOf(live, key);
      const item = isSame(value, old) ? old : copyAny(value, old, depth);
      hasChanged = !isSame(item, old) || (item === undefined && !Object.hasOwn(before, key));
      if (hasChanged) {
        firstChanged = item;
        break;
      }
      equalCount++;
    }
    if (!hasChanged && equalCount === countFields(before)) return before;
  }
  if (!isPlainObject(live)) return notPlain;
  const copy = emptyLike(live);
  let index = 0;
  for (const key in live) {
    const old = before && fieldOf(before, key);
    const item =
      index < equalCount
        ? old
        : index === equalCount && firstChanged !== noDifference
          ? firstChanged
          : copyAny(fieldOf(live, key), old, depth);
    if (item === notPlain) return notPlain;
    setOwnField(copy, key, item);
    index++;
  }
  return markAndFreeze(copy);
}

/**
 * Reads a field, treating `__proto__` as an ordinary key. for-in loops use this too: with an inline `record[key]`, Node
 * 24 repeatedly optimizes and deoptimizes the loop once some records have numeric keys.
 */
function fieldOf(record: Record<string, unknown>, key: string): unknown {
  return key === '__proto__' ? Object.getOwnPropertyDescriptor(record, key)?.value : record[key];
}

function countFields(record: Record<string, unknown>): number {
  let count = 0;
  for (const _key in record) count++;
  return count;
}

function copyMap(
  live: ReadonlyMap<unknown, unknown>,
  before: ReadonlyMap<unknown, unknown> | undefined,
  depth: number,
): unknown {
  if (before && areEntriesEqual(live, before, isUnchangedItem)) return before;
  const copy = new FrozenMap<unknown, unknown>();
  for (const [key, value] of live) {
    const keyCopy = copyAny(key, undefined, depth);
    const old = before?.get(key);
    const valueCopy = isSurelyUnchanged(value, old) ? old : copyAny(value, undefined, depth);
    if (keyCopy === notPlain || valueCopy === notPlain) return notPlain;
    copy.put(keyCopy, valueCopy);
  }
  return markAndFreeze(copy);
}

function isUnchangedItem(live: unknown, before: unknown): boolean {
  return isSurelyUnchanged(live, before) || isEqual(live, before);
}

function copySet(live: ReadonlySet<unknown>, depth: number): unknown {
  const copy = new FrozenSet<unknown>();
  for (const item of live) {
    const keyCopy = copyAny(item, undefined, depth);
    if (keyCopy === notPlain) return notPlain;
    copy.put(keyCopy);
  }
  return markAndFreeze(copy);
}

/** A Map whose mutators throw. `Object.freeze` doesn't protect a Map's entries. */
class FrozenMap<K, V> extends Map<K, V> {
  put(key: K, value: V): void {
    super.set(key, value);
  }
  override set(): this {
    throw new TypeError('Cannot change a Map that was delivered or recorded; copy it first');
  }
  override delete(): boolean {
    throw new TypeError('Cannot change a Map that was delivered or recorded; copy it first');
  }
  override clear(): void {
    throw new TypeError('Cannot change a Map that was delivered or recorded; copy it first');
  }
  // The native methods insert without calling `set`.
  override getOrInsert(key: K): V {
    if (!this.has(key)) this.set();
    return this.get(key) as V;
  }
  override getOrInsertComputed(key: K): V {
    return this.getOrInsert(key);
  }
}

class FrozenSet<T> extends Set<T> {
  put(item: T): void {
    super.add(item);
  }
  override add(): this {
    throw new TypeError('Cannot change a Set that was delivered or recorded; copy it first');
  }
  override delete(): boolean {
    throw new TypeError('Cannot change a Set that was delivered or recorded; copy it first');
  }
  override clear(): void {
    throw new TypeError('Cannot change a Set that was delivered or recorded; copy it first');
  }
}

// Printed values show their class's name.
Object.defineProperty(FrozenMap, 'name', { value: 'Map' });
Object.defineProperty(FrozenSet, 'name', { value: 'Set' });

/** Whether the value is any object, including an array, Map or Set. */
export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** Whether the value is an object other than an array, Map or Set. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !(value instanceof Map) &&
    !(value instanceof Set)
  );
}

/** Deep equality of plain data, ignoring the order of object keys, Map entries and Set items. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && areItemsEqual(a, b);
  if (a instanceof Map) return b instanceof Map && areEntriesEqual(a, b);
  if (a instanceof Set) return b instanceof Set && areMembersEqual(a, b);
  return isRecord(a) && isRecord(b) && areFieldsEqual(a, b);
}

function areEntriesEqual(
  a: ReadonlyMap<unknown, unknown>,
  b: ReadonlyMap<unknown, unknown>,
  areValuesEqual = isEqual,
): boolean {
  if (a.size !== b.size) return false;
  for (const [key, value] of a) {
    const other = b.get(key);
    if (other === undefined && !b.has(key)) return areAnyOrderEqual([...a], [...b]);
    if (!areValuesEqual(value, other)) return false;
  }
  return true;
}

function areMembersEqual(a: ReadonlySet<unknown>, b: ReadonlySet<unknown>): boolean {
  if (a.size !== b.size) return false;
  for (const item of a) if (!b.has(item)) return areAnyOrderEqual([...a], [...b]);
  return true;
}

/** Compares two equally long lists as multisets, consuming `b`. Needed because `has` finds objects only by identity. */
function areAnyOrderEqual(a: readonly unknown[], b: unknown[]): boolean {
  return a.every((item) => {
    const matchIndex = b.findIndex((other) => isEqual(item, other));
    if (matchIndex >= 0) b.splice(matchIndex, 1);
    return matchIndex >= 0;
  });
}

function areItemsEqual(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!isEqual(a[i], b[i])) return false;
  return true;
}

function areFieldsEqual(a: Record<string, unknown>, b: Record<string, unknown>): boolean {
  // Hot path: for-in avoids allocating a key array.
  let extra = 0;
  for (const key in a) {
    if (!Object.hasOwn(b, key) || !isEqual(fieldOf(a, key), b[key])) return false;
    extra++;
  }
  for (const _key in b) extra--;
  return extra === 0;
}

/** Returns a mutable deep copy, such as the state that a node restores from disk. Preserves null prototypes. */
export function thawedCopy<T>(value: T): T {
  return thaw(value) as T;
}

function thaw(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(thaw);
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [thaw(key), thaw(item)]));
  if (value instanceof Set) return new Set([...value].map(thaw));
  const copy = emptyLike(value);
  for (const key of Object.keys(value)) setOwnField(copy, key, thaw((value as Record<string, unknown>)[key]));
  return copy;
}

/** Preserves a null prototype, because code may rely on a dictionary having no inherited keys. */
function emptyLike(value: object): Record<string, unknown> {
  return Object.getPrototypeOf(value) === null ? (Object.create(null) as Record<string, unknown>) : {};
}

/** Assignment to `__proto__` would set the prototype instead of a key. */
export function setOwnField(target: Record<string, unknown>, key: string, value: unknown): void {
  if (key === '__proto__') {
    Object.defineProperty(target, key, { value, enumerable: true, writable: true, configurable: true });
  } else {
    target[key] = value;
  }
}

/** Serializes plain data to one line. Two values have the same text exactly when `isEqual` holds. */
export function canonicalText(value: unknown): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (Object.is(value, -0)) return '-0';
  if (typeof value !== 'object' || value === null) return String(value);
  return FrozenMark.textOf(value, objectText);
}

function objectText(value: object): string {
  if (Array.isArray(value)) return `[${value.map(canonicalText).join(',')}]`;
  if (value instanceof Map) {
    const entries = [...value].map(([key, item]) => `${canonicalText(key)}=>${canonicalText(item)}`);
    return `Map{${entries.sort().join(',')}}`;
  }
  if (value instanceof Set) return `Set{${[...value].map(canonicalText).sort().join(',')}}`;
  const record = value as Record<string, unknown>;
  let text = '{';
  for (const key of sortedKeys(record)) text += `${text === '{' ? '' : ','}${quote(key)}:${canonicalText(record[key])}`;
  // An iterator has no fields, so all of them would get the same text.
  if (text === '{' && value instanceof Iterator) throw new NotPlain('the input of a key or digest', ITERATOR);
  return `${text}}`;
}

/** Returns a copy of plain data whose fields and members are in the order of `canonicalText`. */
export function sortedCopy(value: unknown): unknown {
  if (!isObject(value)) return value;
  if (Array.isArray(value)) return value.map(sortedCopy);
  const sorted = <Item>(items: Iterable<Item>): Item[] =>
    [...items].sort((a, b) => (canonicalText(a) < canonicalText(b) ? -1 : 1));
  if (value instanceof Set) return new Set(sorted(value).map(sortedCopy));
  if (value instanceof Map) return new Map(sorted(value).map(([key, item]) => [sortedCopy(key), sortedCopy(item)]));
  return Object.fromEntries(sortedKeys(value).map((key) => [key, sortedCopy(value[key])]));
}

/** Uses insertion sort for small objects: their keys are often sorted already, and `sort` has a high fixed cost. */
function sortedKeys(record: object): readonly string[] {
  const keys = Object.keys(record);
  if (keys.length > INSERTION_SORT_MAX) return keys.sort();
  for (let end = 1; end < keys.length; end++) {
    const key = keys[end] as string;
    let index = end;
    for (; index > 0 && (keys[index - 1] as string) > key; index--) keys[index] = keys[index - 1] as string;
    keys[index] = key;
  }
  return keys;
}

const INSERTION_SORT_MAX = 16;

const quoteCache = new Map<string, string>();

/** `JSON.stringify` with a cache for short strings. A full cache is cleared, since the common strings vary by test. */
function quote(name: string): string {
  if (name.length > CACHED_LENGTH_MAX) return JSON.stringify(name);
  const cached = quoteCache.get(name);
  if (cached !== undefined) return cached;
  if (quoteCache.size >= QUOTE_CACHE_SIZE) quoteCache.clear();
  const text = JSON.stringify(name);
  quoteCache.set(name, text);
  return text;
}

const CACHED_LENGTH_MAX = 32;
const QUOTE_CACHE_SIZE = 1000;
