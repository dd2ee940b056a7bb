import { isEqual, isRecord } from '../../kernel/plain.ts';
import { diffValues, orUndefined } from '../../protocol/diff-values.ts';
import { valueText, withShortHashes } from '../../protocol/value-text.ts';
import type { StateCopy } from '../../trace/events.ts';
import { formatterOf } from '../../transcript/describe.ts';
import type { ProbeHit } from './probes.ts';

/** A longer value is summarized by its size or omitted. */
const VALUE_LENGTH_MAX = 48;
/** More elements than this don't fit, so they aren't even formatted. */
const ELEMENTS_MAX = 12;

/** Formats a value for a note in a code frame. Returns undefined if it has no short form. */
export function describeValue(value: unknown): string | undefined {
  const text = isSmall(value, 3) ? valueText(value) : undefined;
  if (text !== undefined && text.length <= VALUE_LENGTH_MAX) return text;
  const size = Array.isArray(value) ? value.length : value instanceof Map || value instanceof Set ? value.size : null;
  return size === null ? undefined : `(${size} ${size === 1 ? 'item' : 'items'})`;
}

/** Whether the value is plain data with at most `depth` levels of small collections. */
function isSmall(value: unknown, depth: number): boolean {
  if (typeof value === 'function' || typeof value === 'symbol') return false;
  if (typeof value !== 'object' || value === null) return true;
  if (depth === 0 || (isRecord(value) && Symbol.toStringTag in value)) return false;
  const items: readonly unknown[] = isRecord(value) ? Object.values(value) : [...(value as Iterable<unknown>)];
  // A Map's entries are pairs, which are no level of their own.
  const innerDepth = value instanceof Map ? depth : depth - 1;
  return items.length <= ELEMENTS_MAX && items.every((item) => isSmall(item, innerDepth));
}

/** A longer change, such as one of a long log, is summarized. */
const CHANGE_LENGTH_MAX = 200;

/** Describes each field that differs between two states of a node, such as `log [1] → [1 1]`. */
export function describeChanges(before: StateCopy, after: StateCopy): ProbeHit['changes'] {
  if (before === after) return [];
  return changedKeys(before, after).map((field) => {
    const [from, to] = [before, after].map((state) => formatterOf(state).value?.(field, state[field]));
    const hasOwnFormat =
      from !== undefined && to !== undefined && from !== to && from.length + to.length <= CHANGE_LENGTH_MAX;
    return {
      field,
      text: hasOwnFormat ? `${field} ${from} → ${to}` : describeChange(field, before[field], after[field]),
    };
  });
}

/** Descends into records for as long as only one key differs. */
function describeChange(field: string, before: unknown, after: unknown): string {
  const change = diffValues(before, after, differInOneKey).find(
    (one) => orUndefined(one.before) !== orUndefined(one.after),
  );
  const path = [field, ...(change?.path ?? []).map(({ key }) => withShortHashes(String(key)))].join('.');
  const [from, to] = [change?.before, change?.after].map((value) => describeValue(orUndefined(value)));
  return from === undefined || to === undefined || from === to ? `${path} changes` : `${path} ${from} → ${to}`;
}

function differInOneKey(before: object, after: object): boolean {
  return isRecord(before) && isRecord(after) && changedKeys(before, after).length === 1;
}

export function changedKeys(before: StateCopy, after: StateCopy): readonly string[] {
  return Object.keys({ ...before, ...after }).filter((key) => !isEqual(before[key], after[key]));
}
