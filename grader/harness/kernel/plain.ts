/** Something other than plain data was put where only plain data may be. */
export class NotPlain extends Error {
  readonly path: string;

  constructor(path: string, what: string) {
    super(
      `${path.length > SHOWN_PATH ? `${path.slice(0, SHOWN_PATH)}…` : path} holds ${what}; only plain data may be there ` +
        '(primitives, arrays, plain objects, Map, Set), because it must survive being copied, sent and written to disk.',
    );
    this.name = 'NotPlain';
    this.path = path;
  }
}

/** What is nested very deep has a long path. */
const SHOWN_PATH = 100;

/** A base class whose constructor hands back the object that it is given. */
const Given = function (object: object): object {
  return object;
} as unknown as new (object: object) => object;

/**
 * Marks the copies that were made and frozen here: they can't change any more, so they are
 * shared instead of copied again. Constructing one puts a private field on the given object,
 * which nobody can see or forge, and which is found many times faster than in a WeakSet.
 */
class FrozenMark extends Given {
  #text: string | undefined = undefined;

  static isOn(value: object): boolean {
    return #text in value;
  }

  /** The canonical text, kept because entries and messages are written many times in a run. */
  static textOf(value: object, make: (value: object) => string): string {
    return #text in value ? (value.#text ??= make(value)) : make(value);
  }
}

const DEEPEST = 200;

/**
 * A deep frozen copy of `live`. Where it equals `before` (an earlier copy), that copy's
 * objects are used again: an unchanged value costs a walk and no memory, and
 * `copy === before` then says that nothing changed. `name` is for the error's sentence.
 */
export function frozenCopy<T>(live: T, before?: T, name = 'the value'): T {
  const copy = copyAny(live, before, 0);
  if (copy === notPlain) throw faultIn(live, name);
  return copy as T;
}

/** In the place of a copy: there is something in it that is not plain data. What, and where, is looked for afterwards. */
const notPlain = Symbol('not plain data');

/** Comparing and copying are one walk, for most of a state is unchanged from one step to the next. */
function copyAny(live: unknown, before: unknown, depth: number): unknown {
  if (typeof live !== 'object' || live === null)
    return typeof live === 'function' || typeof live === 'symbol' ? notPlain : live;
  if (live === before) return live;
  if (FrozenMark.isOn(live)) return before !== undefined && isEqual(live, before) ? before : live;
  if (depth > DEEPEST) return notPlain;
  if (Array.isArray(live)) return copyItems(live, Array.isArray(before) ? before : undefined, depth + 1);
  if (isCollection(live)) return isEqual(live, before) ? before : copyCollection(live, depth + 1);
  return copyFields(live as Record<string, unknown>, isRecord(before) ? before : undefined, depth + 1);
}

/** Why a value is not plain data; empty when it is (what lies inside it is not looked at). */
function faultOf(value: unknown, depth: number): string {
  if (typeof value === 'function' || typeof value === 'symbol') return `a ${typeof value}`;
  if (typeof value !== 'object' || value === null) return '';
  if (depth > DEEPEST) return `a value nested more than ${DEEPEST} deep, or one that contains itself`;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return '';
  return isPlain(value) ? '' : `an instance of ${nameOfClass(value)}`;
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function nameOfClass(value: object): string {
  const name: unknown = (value.constructor as { name?: unknown } | undefined)?.name;
  return typeof name === 'string' && name !== '' ? name : 'a class';
}

/** The first thing in a value that is not plain data, from outside to inside. */
function faultIn(value: unknown, path: string, depth = 0): NotPlain {
  const what = faultOf(value, depth);
  if (what !== '' || typeof value !== 'object' || value === null) return new NotPlain(path, what);
  const children: [string, unknown][] = isCollection(value)
    ? membersOf(value).map((item): [string, unknown] => [path, item])
    : Object.entries(value).map(([key, item]): [string, unknown] => [`${path}.${key}`, item]);
  const faulty = children.find(([, item]) => hasFault(item, depth + 1));
  return faulty ? faultIn(faulty[1], faulty[0], depth + 1) : new NotPlain(path, what);
}

function hasFault(value: unknown, depth: number): boolean {
  if (faultOf(value, depth) !== '') return true;
  if (typeof value !== 'object' || value === null) return false;
  const items: unknown[] = isCollection(value) ? membersOf(value) : Object.values(value);
  return items.some((item) => hasFault(item, depth + 1));
}

type Collection = ReadonlyMap<unknown, unknown> | ReadonlySet<unknown>;

function isCollection(value: unknown): value is Collection {
  return value instanceof Map || value instanceof Set;
}

/** A Set's items, or a Map's keys and values: they have no path of their own. */
function membersOf(value: Collection): unknown[] {
  return value instanceof Map ? [...value.keys(), ...value.values()] : [...value.values()];
}

function frozen(copy: object): object {
  new FrozenMark(copy);
  return Object.freeze(copy);
}

/** As `Object.is`, without a call for what most values are: the same object, or an equal number that isn't 0. What is in a copy is plain. */
function isSame(a: unknown, b: unknown): boolean {
  return a === b ? a !== 0 || Object.is(a, b) : Number.isNaN(a) && Number.isNaN(b);
}

/** What differs was copied to find that out. */
const none = Symbol('nothing that differs');

function copyItems(live: readonly unknown[], before: readonly unknown[] | undefined, depth: number): unknown {
  let same = 0;
  let differing: unknown = none;
  if (before) {
    const shared = Math.min(live.length, before.length);
    while (same < shared && differing === none) {
      const old: unknown = before[same];
      const item = isSame(live[same], old) ? old : copyAny(live[same], old, depth);
      if (isSame(item, old)) same++;
      else differing = item;
    }
    if (same === live.length && same === before.length) return before;
  }
  // Holes stay holes.
  const copy = live.slice();
  for (let i = 0; i < live.length; i++) {
    const item =
      i < same ? before?.[i] : i === same && differing !== none ? differing : copyAny(live[i], before?.[i], depth);
    if (item === notPlain) return notPlain;
    if (item !== live[i]) copy[i] = item;
  }
  return frozen(copy);
}

function copyFields(
  live: Record<string, unknown>,
  before: Record<string, unknown> | undefined,
  depth: number,
): unknown {
  let same = 0;
  let differing: unknown = none;
  if (before) {
    let hasMore = false;
    // This is the hottest loop of a simulation: for-in makes no list of keys, and one look at a field is enough for most.
    for (const key in live) {
      const old = fieldOf(before, key);
      const value = fieldOf(live, key);
      const item = isSame(value, old) ? old : copyAny(value, old, depth);
      hasMore = !isSame(item, old) || (item === undefined && !Object.hasOwn(before, key));
      if (hasMore) {
        differing = item;
        break;
      }
      same++;
    }
    if (!hasMore && same === countFields(before)) return before;
  }
  if (!isPlain(live)) return notPlain;
  const copy = emptyLike(live);
  let place = 0;
  for (const key in live) {
    const old = before && fieldOf(before, key);
    const item =
      place < same ? old : place === same && differing !== none ? differing : copyAny(fieldOf(live, key), old, depth);
    if (item === notPlain) return notPlain;
    define(copy, key, item);
    place++;
  }
  return frozen(copy);
}

/**
 * Reading `__proto__` would give the prototype where there is no such field. Loops over an object's own keys read by this too: written out
 * in a for-in, Node 24 takes `record[key]` for an access that it can make faster, and compiles the loop again and again as soon as some
 * records have numbers for keys.
 */
function fieldOf(record: Record<string, unknown>, key: string): unknown {
  return key === '__proto__' ? Object.getOwnPropertyDescriptor(record, key)?.value : record[key];
}

function countFields(record: Record<string, unknown>): number {
  let count = 0;
  for (const _key in record) count++;
  return count;
}

function copyCollection(live: Collection, depth: number): unknown {
  if (live instanceof Map) {
    const copy = new FrozenMap<unknown, unknown>();
    for (const [key, value] of live) {
      const [mine, its] = [copyAny(key, undefined, depth), copyAny(value, undefined, depth)];
      if (mine === notPlain || its === notPlain) return notPlain;
      copy.put(mine, its);
    }
    return frozen(copy);
  }
  const copy = new FrozenSet<unknown>();
  for (const item of live) {
    const mine = copyAny(item, undefined, depth);
    if (mine === notPlain) return notPlain;
    copy.put(mine);
  }
  return frozen(copy);
}

/** Object.freeze doesn't reach what a Map holds; these refuse to change. */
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

/** An object with fields: neither an array nor a Map nor a Set. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !(value instanceof Map) &&
    !(value instanceof Set)
  );
}

/** Deep equality of plain data; the order of an object's keys and of a Map's entries doesn't count. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && areItemsEqual(a, b);
  if (a instanceof Map) return b instanceof Map && areEntriesEqual(a, b);
  if (a instanceof Set) return b instanceof Set && areMembersEqual(a, b);
  return isRecord(a) && isRecord(b) && areFieldsEqual(a, b);
}

function areEntriesEqual(a: ReadonlyMap<unknown, unknown>, b: ReadonlyMap<unknown, unknown>): boolean {
  if (a.size !== b.size) return false;
  for (const [key, value] of a) {
    if (!b.has(key)) return areAnyOrderEqual([...a], [...b]);
    if (!isEqual(value, b.get(key))) return false;
  }
  return true;
}

function areMembersEqual(a: ReadonlySet<unknown>, b: ReadonlySet<unknown>): boolean {
  if (a.size !== b.size) return false;
  for (const item of a) if (!b.has(item)) return areAnyOrderEqual([...a], [...b]);
  return true;
}

/** For objects in a Set, or as a Map's keys, which `has` finds by identity only. Each has its own partner. */
function areAnyOrderEqual(a: readonly unknown[], b: unknown[]): boolean {
  return a.every((item) => {
    const partner = b.findIndex((other) => isEqual(item, other));
    if (partner >= 0) b.splice(partner, 1);
    return partner >= 0;
  });
}

function areItemsEqual(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!isEqual(a[i], b[i])) return false;
  return true;
}

function areFieldsEqual(a: Record<string, unknown>, b: Record<string, unknown>): boolean {
  // This is the hottest loop of a simulation: for-in makes no list of keys.
  let extra = 0;
  for (const key in a) {
    if (!Object.hasOwn(b, key) || !isEqual(fieldOf(a, key), b[key])) return false;
    extra++;
  }
  for (const _key in b) extra--;
  return extra === 0;
}

/**
 * A copy that may be changed again: what a node gets back from its disk.
 * Objects come out as ordinary ones, or without a prototype where they had none; Map and Set as ordinary ones.
 */
export function thawedCopy<T>(value: T): T {
  return thaw(value) as T;
}

function thaw(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(thaw);
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [thaw(key), thaw(item)]));
  if (value instanceof Set) return new Set([...value].map(thaw));
  const copy = emptyLike(value);
  for (const key of Object.keys(value)) define(copy, key, thaw((value as Record<string, unknown>)[key]));
  return copy;
}

/** Code may rely on an object without a prototype: there, no key is known that nobody has put in. */
function emptyLike(value: object): Record<string, unknown> {
  return Object.getPrototypeOf(value) === null ? (Object.create(null) as Record<string, unknown>) : {};
}

/** Assignment to `__proto__` would set the prototype instead of a key. */
function define(target: Record<string, unknown>, key: string, value: unknown): void {
  if (key === '__proto__') {
    Object.defineProperty(target, key, { value, enumerable: true, writable: true, configurable: true });
  } else {
    target[key] = value;
  }
}

/** One line of text for a value, the same for equal values: keys sorted, special numbers kept apart. */
export function canonicalText(value: unknown): string {
  if (typeof value === 'string') return quoted(value);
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
  for (const key of sortedKeys(record))
    text += `${text === '{' ? '' : ','}${quoted(key)}:${canonicalText(record[key])}`;
  return `${text}}`;
}

/** Most objects have few fields, and those in their order already: `sort` takes longer to begin than this to end. */
function sortedKeys(record: object): readonly string[] {
  const keys = Object.keys(record);
  if (keys.length > FEW) return keys.sort();
  for (let end = 1; end < keys.length; end++) {
    const key = keys[end] as string;
    let place = end;
    for (; place > 0 && (keys[place - 1] as string) > key; place--) keys[place] = keys[place - 1] as string;
    keys[place] = key;
  }
  return keys;
}

const FEW = 16;

const quotedNames = new Map<string, string>();

/** A few short names are written again and again. Which they are changes from test to test, so a full memory begins anew. */
function quoted(name: string): string {
  if (name.length > LONGEST_NAME) return JSON.stringify(name);
  const known = quotedNames.get(name);
  if (known !== undefined) return known;
  if (quotedNames.size >= QUOTED_MAX) quotedNames.clear();
  const text = JSON.stringify(name);
  quotedNames.set(name, text);
  return text;
}

const LONGEST_NAME = 32;
const QUOTED_MAX = 1000;
