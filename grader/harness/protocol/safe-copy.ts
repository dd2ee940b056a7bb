import { setOwnField } from '../../harness/kernel/plain.ts';
import { clip, fittedText } from '../../harness/protocol/value-text.ts';

const DEPTH_MAX = 8;
const STRING_LENGTH_MAX = 120;
const BIGINT_MAX = 2n ** 256n;

/** Stands in a copy for what is too large, or is not data. */
export class Opaque {
  readonly description: string;

  constructor(description: string) {
    this.description = description;
  }
}

/** Stands for data that exceeded the limit of its copy. */
export class Omitted extends Opaque {}

export const FUNCTION: Opaque = new Opaque('a function');
export const PROMISE: Opaque = new Opaque('a promise');
const GETTER = new Opaque('a getter');
const ITERATOR = new Opaque('an iterator');
const OBJECT = new Opaque('an object');

/** Whether the copy stands for an instance of a class, and so has none of its contents. */
export function isOpaqueInstance(copy: unknown): boolean {
  return copy === PROMISE || copy === ITERATOR || copy === OBJECT;
}

export type MemberVisitor = (owner: object, key: unknown, member: unknown) => void;

export interface Copy {
  readonly value: unknown;
  /** Whether the original was plain data, and was copied in full. */
  readonly isComplete: boolean;
}

/**
 * Copies about `itemsMax` items of any value. It never throws, and runs no getter, iterator or method of the value.
 * `onMember` receives the original of each field, array item and Map value.
 */
export function safeCopy(original: unknown, itemsMax: number, onMember?: MemberVisitor): Copy {
  let itemsLeft = itemsMax;
  let isComplete = true;
  const replaceWith = (standIn: unknown): unknown => {
    isComplete = false;
    return standIn;
  };
  const copyField = (owner: object, key: string | number, depth: number): unknown => {
    const field = Object.getOwnPropertyDescriptor(owner, key);
    onMember?.(owner, key, field?.value);
    return field && !('value' in field) ? replaceWith(GETTER) : copy(field?.value, depth + 1);
  };
  const copy = (value: unknown, depth: number): unknown => {
    if (typeof value === 'function') return replaceWith(FUNCTION);
    if (typeof value === 'symbol') return replaceWith(new Opaque('a symbol'));
    if (typeof value === 'bigint' && (value > BIGINT_MAX || value < -BIGINT_MAX))
      return replaceWith(new Opaque('a huge number'));
    if (typeof value === 'string' && value.length > STRING_LENGTH_MAX)
      return replaceWith(`${value.slice(0, STRING_LENGTH_MAX)}…`);
    if (typeof value !== 'object' || value === null) return value;
    const size = sizeOf(value);
    if (size === undefined) return replaceWith(standInFor(value));
    if (size > itemsLeft || depth > DEPTH_MAX) return replaceWith(new Omitted(size === 1 ? '1 item' : `${size} items`));
    itemsLeft -= size;
    const inner = (item: unknown): unknown => copy(item, depth + 1);
    if (Array.isArray(value)) return Array.from({ length: size }, (_, i) => copyField(value, i, depth));
    if (value instanceof Set) return new Set(Array.from(Set.prototype.values.call(value), inner));
    if (value instanceof Map) {
      const entries = Array.from(Map.prototype.entries.call(value));
      for (const [key, item] of entries) onMember?.(value, key, item);
      return new Map(entries.map(([key, item]) => [inner(key), inner(item)]));
    }
    const fields = {};
    for (const key of Object.keys(value))
      setOwnField(fields, key.slice(0, STRING_LENGTH_MAX), copyField(value, key, depth));
    return fields;
  };
  try {
    return { value: copy(original, 0), isComplete };
  } catch {
    // A proxy can throw on any access.
    return { value: OBJECT, isComplete: false };
  }
}

function standInFor(instance: object): Opaque {
  if (instance instanceof Promise) return PROMISE;
  return instance instanceof Iterator ? ITERATOR : OBJECT;
}

/** Returns undefined for an instance of a class other than the collections. */
function sizeOf(value: object): number | undefined {
  if (Array.isArray(value)) return value.length;
  if (value instanceof Map) return Reflect.get(Map.prototype, 'size', value);
  if (value instanceof Set) return Reflect.get(Set.prototype, 'size', value);
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null ? Object.keys(value).length : undefined;
}

/** Formats a copied value in about `lengthMax` characters. */
export function copyText(value: unknown, lengthMax: number): string {
  const fit = (length: number): string =>
    fittedText(value, length, (item) => (item instanceof Opaque ? `(${item.description})` : undefined));
  const text = fit(lengthMax);
  // A list of objects without their fields says nothing.
  return clip(text.startsWith('[{…}') ? fit(2 * lengthMax) : text, 2 * lengthMax);
}
