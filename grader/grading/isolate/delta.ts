import { decode, encode, type Json } from '../../harness/kernel/json.ts';
import { frozenCopy, isObject, setOwnField } from '../../harness/kernel/plain.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { MalformedResponse, requireArray, requireCount, requireRecord, text } from './read-json.ts';

/**
 * The changes to a node's state, as JSON, relative to a copy that both the grader and its child process have. Each
 * change sets a field (`is`), replaces an array's suffix (`from`), changes a nested object (`changes`), or deletes a
 * field (`gone`). Copies share unchanged values, so changes are detected by identity.
 */
export type Delta = readonly Change[];

type Change =
  | { readonly field: string; readonly is: Json }
  | { readonly field: string; readonly from: number; readonly items: readonly Json[] }
  | { readonly field: string; readonly changes: Delta }
  | { readonly gone: string };

export function deltaOf(before: StateCopy, after: StateCopy): Delta {
  const delta: Change[] = [];
  if (before === after) return delta;
  for (const field of Object.keys(after)) {
    if (!Object.hasOwn(before, field)) delta.push({ field, is: encode(after[field]) });
    else if (!Object.is(before[field], after[field])) delta.push(changeOf(field, before[field], after[field]));
  }
  for (const field of Object.keys(before)) if (!Object.hasOwn(after, field)) delta.push({ gone: field });
  return delta;
}

function changeOf(field: string, before: unknown, after: unknown): Change {
  if (isOrdinaryObject(before) && isOrdinaryObject(after) && keepsKeyOrder(before, after))
    return { field, changes: deltaOf(before, after) };
  if (!Array.isArray(before) || !Array.isArray(after)) return { field, is: encode(after) };
  let from = 0;
  while (from < before.length && from < after.length && Object.is(before[from], after[from])) from++;
  return { field, from, items: Array.from(after.slice(from), encode) };
}

function isOrdinaryObject(value: unknown): value is StateCopy {
  return isObject(value) && Object.getPrototypeOf(value) === Object.prototype;
}

/** Applying changes can only append keys. */
function keepsKeyOrder(before: StateCopy, after: StateCopy): boolean {
  const keys = Object.keys(after);
  let position = 0;
  return Object.keys(before).every((key) => !Object.hasOwn(after, key) || key === keys[position++]);
}

/** Validates an untrusted delta and applies it. The result is frozen, and shares its unchanged parts with `before`. */
export function applyDelta(before: StateCopy, delta: unknown): StateCopy {
  return frozenCopy(withChanges(before, delta), before);
}

function withChanges(before: StateCopy, delta: unknown): StateCopy {
  const changes = requireArray(delta, 'changes');
  if (changes.length === 0) return before;
  const after: Record<string, unknown> = { ...before };
  for (const item of changes) {
    const change = requireRecord(item, 'change');
    if ('gone' in change) {
      Reflect.deleteProperty(after, text(change['gone'], 'field'));
      continue;
    }
    const field = text(change['field'], 'field');
    setOwnField(after, field, changedValue(Object.hasOwn(before, field) ? before[field] : undefined, change));
  }
  return after;
}

function changedValue(before: unknown, change: Readonly<Record<string, unknown>>): unknown {
  if ('is' in change) return decode(change['is'] as Json);
  if ('changes' in change) return withChanges(requireRecord(before, 'object for a nested change'), change['changes']);
  if (!Array.isArray(before)) throw new MalformedResponse('an array change to a value that is not an array');
  const items = requireArray(change['items'], 'items') as readonly Json[];
  return before.slice(0, requireCount(change['from'], 'position of a change')).concat(items.map(decode));
}
