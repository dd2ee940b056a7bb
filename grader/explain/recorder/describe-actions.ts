import { describeEffect } from '../../harness/cluster/call-recorder.ts';
import { describeTimer, isSleep, type Effect } from '../../harness/cluster/hosted-node.ts';
import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { absent, diffValues, type Difference } from '../../harness/protocol/value-differences.ts';
import { actionOf, simpleFieldsOf } from '../../harness/trace/action-of.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Action } from '../../harness/trace/wrong-fact.ts';
import { describeMessage } from '../transcript/describe.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import type { RecordedAction, StateChange } from './recording.ts';
import { copyText, Omitted, Opaque, safeCopy, type MemberVisitor } from '../../harness/protocol/safe-copy.ts';
import { pathKeyOf } from './state-paths.ts';

const FIELD_ITEMS_MAX = 1500;
const FIELDS_MAX = 60;
const VALUE_LENGTH = 48;

/** Each field has its own limit, so that a growing log doesn't make the fields after it seem to change. */
export function copyState(state: object, onMember?: MemberVisitor): StateCopy {
  const copyField = (field: string): unknown => {
    // In task 9, the harness makes `log` an accessor.
    const value: unknown =
      field === 'log' ? Reflect.get(state, field) : Object.getOwnPropertyDescriptor(state, field)?.value;
    onMember?.(state, field, value);
    return safeCopy(value, FIELD_ITEMS_MAX, onMember).value;
  };
  return Object.fromEntries(
    Object.keys(state)
      .slice(0, FIELDS_MAX)
      .map((field) => [field, copyField(field)]),
  );
}

/** Describes what differs between two results of `copyState`, such as `log [1] → [1 1]`. */
export function describeStateChanges(before: StateCopy, after: StateCopy): readonly StateChange[] {
  const changed = Object.keys({ ...before, ...after }).filter((field) => !isEqual(before[field], after[field]));
  return changed.flatMap((field) => {
    const [from, to] = [before, after].map((state) =>
      inProtocolFormat(() => adapterOf(state).value?.(field, state[field])),
    );
    const isShort = from !== undefined && to !== undefined && from !== to && to.length + from.length <= VALUE_LENGTH;
    const differences = diffValues(before[field], after[field], shouldDescend);
    // A change elsewhere in a large field moves the point at which its copy ends.
    if (
      differences.some((one) => one.path.length > 0 && [one.before, one.after].some((side) => side instanceof Omitted))
    )
      return [{ path: [field], text: `${field} changes` }];
    // An array's new or removed items already show that its length has changed.
    const shown = differences.filter(({ path }) => differences.length === 1 || path.at(-1)?.accessor !== '.length');
    const shift = isShort ? undefined : describeShift(field, before[field], after[field]);
    return shown.map((difference) => ({
      path: [field, ...difference.path.map(({ key }) => pathKeyOf(key))],
      text: isShort ? `${field} ${from} → ${to}` : (shift ?? describeDifference(field, difference)),
    }));
  });
}

/** If an array has lost its first items, each of the others would seem to change. */
function describeShift(field: string, before: unknown, after: unknown): string | undefined {
  if (!Array.isArray(before) || !Array.isArray(after) || after.length === 0 || after.length >= before.length)
    return undefined;
  const isShifted = !isEqual(before[0], after[0]) && isEqual(before.slice(-after.length), after);
  return isShifted && shouldDescend(before, after)
    ? `${field} keeps the last ${after.length} of its ${before.length} items`
    : undefined;
}

function describeDifference(field: string, { path, before, after }: Difference): string {
  const name = field + path.map(({ accessor }) => accessor).join('');
  if (after === absent) return `${name} is removed`;
  const [old, current] = [before === absent ? after : before, after].map((value) => copyText(value, VALUE_LENGTH));
  return old === current ? `${name} becomes ${current}` : `${name} ${old} → ${current}`;
}

/** A short collection is shown whole. */
function shouldDescend(before: object, after: object): boolean {
  if (before instanceof Opaque || after instanceof Opaque) return false;
  if (isRecord(after)) return true;
  const [old = '', current = ''] = [before, after].map((value) => copyText(value, Infinity));
  // The items of a Map or Set have keys, so an added item can be described without the others.
  const length = Array.isArray(after) ? current.length : old.length + current.length;
  return length > VALUE_LENGTH && old.length > 'Map {}'.length;
}

/** Describes effects in order. Equal messages to several nodes get the same text. */
export function describeEffects(effects: readonly Effect[]): readonly RecordedAction[] {
  return effects.map((effect) => ({ ...identify(effect), text: textOf(effect, effects) }));
}

function identify(effect: Effect): Action {
  if (effect.kind === 'timer' || effect.kind === 'cancel')
    return { kind: effect.kind, with: simpleFieldsOf({ name: effect.name }) };
  return actionOf(effect);
}

function textOf(effect: Effect, all: readonly Effect[]): string {
  if (effect.kind === 'reply') return `replies ${boundedText(effect.reply)}`;
  if (effect.kind === 'cancel') return `cancels the timer “${effect.name}”`;
  if (effect.kind === 'timer')
    return isSleep(effect.name)
      ? describeTimer(effect.name)
      : `sets the timer “${effect.name}” to ${effect.afterMs} ms`;
  if (effect.kind !== 'send') return describeEffect(effect) ?? '';
  const { message } = effect;
  const recipients = all.flatMap((other) =>
    other.kind === 'send' && isEqual(other.message, message) ? [other.to] : [],
  );
  return `sends ${recipients.join(', ')} ${inProtocolFormat(() => describeMessage(message)) ?? boundedText(message)}`;
}

function boundedText(value: unknown): string {
  return copyText(safeCopy(value, FIELD_ITEMS_MAX).value, VALUE_LENGTH);
}

/** A protocol's adapter may throw, because the submission's data need not have the contract's shape. */
function inProtocolFormat(format: () => string | undefined): string | undefined {
  try {
    return format();
  } catch {
    return undefined;
  }
}
