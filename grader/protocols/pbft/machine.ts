import type { Plain } from '../../harness/node/plain.ts';

/** An operation on the replicated key-value store. */
export type MachineOp =
  | { readonly type: 'put'; readonly key: string; readonly value: Plain }
  | { readonly type: 'get'; readonly key: string };

/**
 * Applies an operation and returns the key's previous value, so the result of a put reveals reordering and duplicate
 * execution. Ignores invalid operations, because a faulty client may send anything.
 */
export function applyMachineOp(store: Record<string, Plain>, op: Plain): Plain {
  const {
    type,
    key,
    value = null,
  } = (op ?? {}) as { readonly type?: unknown; readonly key?: unknown; readonly value?: Plain };
  if (typeof key !== 'string' || (type !== 'put' && type !== 'get')) return null;
  const before = Object.hasOwn(store, key) ? (store[key] ?? null) : null;
  // Unlike assignment, `defineProperty` treats `__proto__` as an ordinary key.
  if (type === 'put')
    Object.defineProperty(store, key, { value, writable: true, enumerable: true, configurable: true });
  return before;
}
