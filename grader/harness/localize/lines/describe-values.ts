import { canonicalText, isEqual, isRecord } from '../../kernel/plain.ts';
import type { StateCopy } from '../../trace/events.ts';
import { formatterOf } from '../../transcript/describe.ts';
import type { ProbeHit } from './probes.ts';

/** A longer value is summarized by its size or omitted. */
const VALUE_LENGTH_MAX = 48;
/** More elements than this don't fit, so they aren't even formatted. */
const ELEMENTS_MAX = 12;

/** Formats a value for a note in a code frame. Returns undefined if it has no short form. */
export function describeValue(value: unknown, lengthMax = VALUE_LENGTH_MAX): string | undefined {
  const text = formatValue(value, 3);
  if (text !== undefined && text.length <= lengthMax) return text;
  const size = Array.isArray(value) ? value.length : value instanceof Map || value instanceof Set ? value.size : null;
  return size === null ? undefined : `(${size} ${size === 1 ? 'item' : 'items'})`;
}

function formatValue(value: unknown, depth: number): string | undefined {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'number' || typeof value === 'boolean' || value === null || value === undefined)
    return String(value);
  if (depth === 0) return undefined;
  const format = (item: unknown): string | undefined => formatValue(item, depth - 1);
  if (Array.isArray(value) || value instanceof Set) return formatList('[', [...value], format, ']');
  const entries: [unknown, unknown][] | undefined =
    value instanceof Map
      ? [...value]
      : isRecord(value) && !(Symbol.toStringTag in value)
        ? Object.entries(value)
        : undefined;
  const formatEntry = ([key, item]: [unknown, unknown]): string | undefined => {
    const text = format(item);
    return text === undefined ? undefined : `${typeof key === 'string' ? key : canonicalText(key)}: ${text}`;
  };
  return entries && formatList(value instanceof Map ? 'Map {' : '{', entries, formatEntry, '}');
}

function formatList<T>(
  open: string,
  items: readonly T[],
  format: (item: T) => string | undefined,
  close: string,
): string | undefined {
  if (items.length > ELEMENTS_MAX) return undefined;
  const texts = items.map(format);
  return texts.includes(undefined) ? undefined : open + texts.join(', ') + close;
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
function describeChange(path: string, before: unknown, after: unknown): string {
  if (isRecord(before) && isRecord(after)) {
    const [key, ...others] = changedKeys(before, after);
    if (key !== undefined && others.length === 0) return describeChange(`${path}.${key}`, before[key], after[key]);
  }
  const [from, to] = [describeValue(before), describeValue(after)];
  return from === undefined || to === undefined || from === to ? `${path} changes` : `${path} ${from} → ${to}`;
}

function changedKeys(before: StateCopy, after: StateCopy): readonly string[] {
  return Object.keys({ ...before, ...after }).filter((key) => !isEqual(before[key], after[key]));
}
