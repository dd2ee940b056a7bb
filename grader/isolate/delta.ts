import { decode, encode, type Json } from '../harness/kernel/codec.ts';
import { frozenCopy } from '../harness/kernel/plain.ts';
import type { StateCopy } from '../harness/trace/events.ts';

/**
 * The changes to a node's state, as JSON, relative to a copy that both the grader and its child process have. Each
 * change sets a field (`is`), replaces an array's suffix (`from`), or deletes a field (`gone`). Copies share unchanged
 * values, so changes are detected by identity.
 */
export type Delta = readonly Change[];

type Change =
  | { readonly field: string; readonly is: Json }
  | { readonly field: string; readonly from: number; readonly items: readonly Json[] }
  | { readonly gone: string };

export function deltaOf(before: StateCopy, after: StateCopy): Delta {
  const changed = Object.keys(after).filter(
    (field) => !Object.hasOwn(before, field) || !Object.is(before[field], after[field]),
  );
  const removed = Object.keys(before).filter((field) => !Object.hasOwn(after, field));
  return [
    ...changed.map((field) => changeOf(field, before[field], after[field])),
    ...removed.map((field) => ({ gone: field })),
  ];
}

export function withDelta(before: StateCopy, delta: Delta): StateCopy {
  if (delta.length === 0) return before;
  const after = { ...before } as Record<string, unknown>;
  for (const change of delta) {
    if ('gone' in change) Reflect.deleteProperty(after, change.gone);
    // Assignment to `__proto__` would set the prototype instead of a field.
    else
      Object.defineProperty(after, change.field, {
        value: valueOf(before, change),
        enumerable: true,
        writable: true,
        configurable: true,
      });
  }
  return frozenCopy<StateCopy>(after, before);
}

function changeOf(field: string, before: unknown, after: unknown): Change {
  if (!Array.isArray(before) || !Array.isArray(after)) return { field, is: encode(after) };
  let prefixLength = 0;
  while (
    prefixLength < before.length &&
    prefixLength < after.length &&
    Object.is(before[prefixLength], after[prefixLength])
  )
    prefixLength++;
  return { field, from: prefixLength, items: after.slice(prefixLength).map(encode) };
}

function valueOf(before: StateCopy, change: Exclude<Change, { gone: string }>): unknown {
  if ('is' in change) return decode(change.is);
  return [...(before[change.field] as readonly unknown[]).slice(0, change.from), ...change.items.map(decode)];
}
