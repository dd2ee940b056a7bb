import { isEqual, isRecord } from '../kernel/plain.ts';
import type { NodeId } from '../node/node.ts';
import type { StepEvent } from '../protocol/trace-formatter.ts';
import { describeValue } from './lines/describe-values.ts';

const FIELDS_MAX = 3;
/** With its introduction, the list takes at most two lines of the report at 80 columns. */
const LENGTH_MAX = 90;

/** Lists the fields of `state.own` that changed last, with their final values. `steps` changed the node's state. */
export function describePrivateFields(node: NodeId, steps: readonly StepEvent[]): string | undefined {
  const own = ownOf(steps.at(-1)?.after);
  const unchanged = new Set(Object.keys(own));
  const latestFirst: string[] = [];
  for (const { before, after, changed } of steps.toReversed()) {
    if (latestFirst.length >= FIELDS_MAX || unchanged.size === 0) break;
    if (!changed.includes('own')) continue;
    for (const field of unchanged) {
      if (isEqual(ownOf(before)[field], ownOf(after)[field])) continue;
      unchanged.delete(field);
      latestFirst.push(...describeField(`own.${field}`, own[field]));
    }
  }
  const shown: string[] = [];
  for (const text of latestFirst)
    if (shown.length < FIELDS_MAX && [...shown, text].join(', ').length <= LENGTH_MAX) shown.push(text);
  return shown.length === 0 ? undefined : `Changed last at ${node}: ${shown.join(', ')}`;
}

function ownOf(state: StepEvent['after'] | undefined): Readonly<Record<string, unknown>> {
  return isRecord(state?.['own']) ? state['own'] : {};
}

/** A record that has no short form is listed by its members. */
function describeField(path: string, value: unknown, canDescend = true): readonly string[] {
  const text = describeValue(value);
  if (text !== undefined) return [`${path} = ${text}`];
  if (!canDescend || !isRecord(value)) return [];
  return Object.entries(value).flatMap(([key, member]) => describeField(`${path}.${key}`, member, false));
}
