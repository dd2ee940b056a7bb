import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import type { NodeId } from '../harness/node/node.ts';
import type { StepEvent } from '../harness/trace/typed-events.ts';
import { valueText } from '../harness/protocol/value-text.ts';
import { safeCopy } from '../harness/protocol/safe-copy.ts';
import { valueAt } from './recorder/state-paths.ts';

const FIELDS_MAX = 3;
/** With its introduction, the list takes at most two lines of the report at 80 columns. */
const LENGTH_MAX = 90;
/** The length of a path such as `own.votes.S2`. */
const DEPTH_MAX = 3;
/** A longer value is summarized by its size or omitted. */
const VALUE_LENGTH_MAX = 48;
/** More elements than this don't fit, so they aren't even formatted. */
const ELEMENTS_MAX = 16;

interface PrivateField {
  readonly path: readonly string[];
  readonly text: string;
}

/** Lists the fields of `state.own` that changed last, with their final values. `steps` changed the node's state. */
export function describePrivateFields(node: NodeId, steps: readonly StepEvent[]): string | undefined {
  const remaining = new Set(membersOf(['own'], steps.at(-1)?.after['own']));
  const latestFirst: string[] = [];
  for (const { before, after, changed } of steps.toReversed()) {
    if (latestFirst.length >= FIELDS_MAX) break;
    if (!changed.includes('own')) continue;
    for (const field of remaining) {
      if (isEqual(valueAt(before, field.path), valueAt(after, field.path))) continue;
      remaining.delete(field);
      latestFirst.push(field.text);
    }
  }
  const shown: string[] = [];
  for (const text of latestFirst)
    if (shown.length < FIELDS_MAX && [...shown, text].join(', ').length <= LENGTH_MAX) shown.push(text);
  return shown.length === 0 ? undefined : `Your own fields at ${node}, latest change first: ${shown.join(', ')}`;
}

/** Lists a record's members. One that has no short form is replaced by its own members. */
function membersOf(parent: readonly string[], record: unknown): readonly PrivateField[] {
  if (!isRecord(record) || parent.length === DEPTH_MAX) return [];
  return Object.entries(record).flatMap(([key, value]) => {
    const path = [...parent, key];
    const text = describeValue(value);
    return text === undefined ? membersOf(path, value) : [{ path, text: `${path.join('.')} = ${text}` }];
  });
}

/** Returns undefined if the value has no short form. */
function describeValue(value: unknown): string | undefined {
  const copy = safeCopy(value, ELEMENTS_MAX);
  const text = copy.isComplete ? valueText(copy.value) : undefined;
  if (text !== undefined && text.length <= VALUE_LENGTH_MAX) return text;
  const size = Array.isArray(value) ? value.length : value instanceof Map || value instanceof Set ? value.size : null;
  return size === null ? undefined : `(${size} ${size === 1 ? 'item' : 'items'})`;
}
