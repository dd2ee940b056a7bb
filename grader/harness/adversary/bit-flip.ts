import { frozenCopy, isRecord } from '../kernel/plain.ts';

type Path = readonly string[];

/**
 * Returns a copy of the message with one bit flipped in its `nth` integer, boolean or string (`nth` wraps around), or
 * the message itself if it has no such field. `type`, `signer` and `signature` are skipped: corrupting them makes the
 * message invalid rather than misleading.
 */
export function flipBit<T extends object>(message: T, nth: number): T {
  const paths = findFlippablePaths(message, []);
  const path = paths[nth % Math.max(1, paths.length)];
  return path ? frozenCopy(flipAt(message, path) as T) : message;
}

function findFlippablePaths(value: object, path: Path): Path[] {
  return Object.entries(value).flatMap(([field, item]) => {
    if (field === 'type' || field === 'signer' || field === 'signature') return [];
    if (isRecord(item)) return findFlippablePaths(item, [...path, field]);
    return flip(item) === undefined ? [] : [[...path, field]];
  });
}

function flipAt(value: object, [field = '', ...rest]: Path): object {
  const item = (value as Record<string, unknown>)[field];
  return { ...value, [field]: rest.length > 0 ? flipAt(item as object, rest) : flip(item) };
}

function flip(value: unknown): unknown {
  switch (typeof value) {
    case 'number':
      return Number.isSafeInteger(value) ? (value % 2 === 0 ? value + 1 : value - 1) : undefined;
    case 'boolean':
      return !value;
    case 'string':
      return value === '' ? undefined : String.fromCharCode(value.charCodeAt(0) ^ 1) + value.slice(1);
    default:
      return undefined;
  }
}
