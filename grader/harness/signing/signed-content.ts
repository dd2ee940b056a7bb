import { isRecord } from '../kernel/plain.ts';
import type { Signed } from '../node/signing.ts';

/** Returns every object in `value` that has `signer` and `signature` fields, innermost first. Doesn't verify them. */
export function signedWithin(value: unknown): readonly Signed<object>[] {
  if (typeof value !== 'object' || value === null) return [];
  const items =
    Array.isArray(value) || value instanceof Set
      ? [...value]
      : value instanceof Map
        ? [...value].flat()
        : Object.values(value);
  const inner = (items as readonly unknown[]).filter((item) => typeof item === 'object').flatMap(signedWithin);
  return isRecord(value) && typeof value['signer'] === 'string' && typeof value['signature'] === 'string'
    ? [...inner, value as Signed<object>]
    : inner;
}
