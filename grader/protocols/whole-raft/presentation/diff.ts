import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import {
  absent,
  diffValues,
  orUndefined,
  type Difference,
  type Member,
} from '../../../harness/protocol/value-differences.ts';
import { countOf, formatKey, formatValue } from './format-value.ts';

/** A change of one member of a state. */
export interface Change {
  /** The top-level field, and the keys that lead from it to the member. */
  readonly path: readonly unknown[];
  /** `truncate` removes or replaces the end of an array, `items` is any other change of a collection's items. */
  readonly kind: 'set' | 'items' | 'truncate';
  readonly before: unknown;
  readonly after: unknown;
  /** Such as `progress[S2].next 3 → 4`. */
  readonly text: string;
}

/** Lists the innermost members that differ between two values of a state's field. One whose key is in `keys` is always listed by itself. */
export function diffField(
  field: string,
  before: object,
  after: object,
  keys: readonly string[] = [],
): readonly Change[] {
  const [old, current] = [before, after].map((state): unknown =>
    Object.hasOwn(state, field) ? Reflect.get(state, field) : absent,
  );
  return diffValues(old, current, (from, to) => isListedByMember(from, to, keys)).map((difference) => {
    const [kind, text] = describeDifference(difference);
    return {
      path: [field, ...difference.path.map(({ key }) => key)],
      kind,
      before: orUndefined(difference.before),
      after: orUndefined(difference.after),
      text: `${field}${difference.path.map(nameOf).join('')} ${text}`,
    };
  });
}

const nameOf = ({ parent, key }: Member): string =>
  isRecord(parent) ? `.${formatKey(String(key))}` : `[${formatValue(key)}]`;

function isListedByMember(before: object, after: object, keys: readonly string[]): boolean {
  if (Array.isArray(before) && Array.isArray(after)) return isTable(before, after) || isEditedInside(before, after);
  return !(before instanceof Set) && !isBulkChange(keysOf(before), keysOf(after), keys);
}

const keysOf = (value: object): ReadonlySet<unknown> =>
  new Set(value instanceof Map ? value.keys() : Object.keys(value));

function describeDifference({ before, after }: Difference): [Change['kind'], string] {
  if (before === absent) return ['set', `= ${formatValue(after)}`];
  if (after === absent) return ['set', 'is deleted'];
  if (Array.isArray(before) && Array.isArray(after)) return describeArrayChange(before, after);
  if (before instanceof Set && after instanceof Set) return ['items', describeSetChange(before, after)];
  return ['set', `${formatValue(before)} → ${formatValue(after)}`];
}

/** Whether several keys appear or disappear while hardly any stay. The two whole values are then easier to read. */
function isBulkChange(before: ReadonlySet<unknown>, after: ReadonlySet<unknown>, keys: readonly string[]): boolean {
  if (keys.some((key) => before.has(key) || after.has(key))) return false;
  const kept = [...before].filter((key) => after.has(key)).length;
  return kept <= 1 && before.size + after.size - 2 * kept > 1;
}

/** Whether an array holds a fixed number of numbers or flags, such as one for each server. */
function isTable(before: readonly unknown[], after: readonly unknown[]): boolean {
  return before.length === after.length && after.every((item) => typeof item === 'number' || typeof item === 'boolean');
}

/** Whether one item was replaced, while those after it stayed. */
function isEditedInside(before: readonly unknown[], after: readonly unknown[]): boolean {
  if (before.length !== after.length || !isEqual(before.at(-1), after.at(-1))) return false;
  return before.filter((item, i) => !isEqual(item, after[i])).length === 1;
}

function describeArrayChange(before: readonly unknown[], after: readonly unknown[]): [Change['kind'], string] {
  const lengths =
    before.length === after.length ? `length ${after.length}` : `length ${before.length} → ${after.length}`;
  const describe = (lost: string | false, gained: readonly unknown[]): string =>
    `${joinLossAndGain(lost, gained)} (${lengths})`;
  let kept = 0;
  while (kept < Math.min(before.length, after.length) && isEqual(before[kept], after[kept])) kept++;
  if (kept === before.length) return ['items', describe(false, after.slice(kept))];
  // Compaction removes the start of a log.
  const dropped = before.findIndex(
    (_, start) => kept === 0 && before.slice(start).every((item, i) => i < after.length && isEqual(item, after[i])),
  );
  if (dropped > 0)
    return ['items', describe(`its first ${countOf(dropped, 'item')}`, after.slice(before.length - dropped))];
  const lost = before.slice(kept);
  return ['truncate', describe(`${formatItems(lost)}${kept > 0 ? ' at its end' : ''}`, after.slice(kept))];
}

function describeSetChange(before: ReadonlySet<unknown>, after: ReadonlySet<unknown>): string {
  const [old, current] = [formatValue(before), formatValue(after)];
  if (!`${old}${current}`.includes('…')) return `${old} → ${current}`;
  const lost = [...before].filter((item) => !after.has(item));
  const gained = [...after].filter((item) => !before.has(item));
  return `${joinLossAndGain(lost.length > 0 && formatItems(lost), gained)} (size ${before.size} → ${after.size})`;
}

function joinLossAndGain(lost: string | false, gained: readonly unknown[]): string {
  return [...(lost ? [`loses ${lost}`] : []), ...(gained.length > 0 ? [`gains ${formatItems(gained)}`] : [])].join(
    ' and ',
  );
}

function formatItems(items: readonly unknown[]): string {
  return formatValue(items.length === 1 ? items[0] : items, 80);
}
