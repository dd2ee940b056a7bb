import { describeEffect } from '../../cluster/call-recorder.ts';
import { describeTimer, isSleep, type Effect } from '../../cluster/hosted-node.ts';
import { isEqual, isRecord } from '../../kernel/plain.ts';
import { absent, diffValues } from '../../protocol/diff-values.ts';
import type { StateCopy } from '../../trace/events.ts';
import { describeMessage, formatterOf } from '../../transcript/describe.ts';
import { copyText, Opaque, safeCopy } from './safe-copy.ts';

const FIELD_ITEMS_MAX = 1500;
const FIELDS_MAX = 60;
const VALUE_LENGTH = 48;

/** A change of a node's state. */
export interface StateChange {
  /** The names of the field and its parents, each after a dot. */
  readonly names: readonly string[];
  readonly text: string;
}

/** Each field has its own limit, so that a growing log doesn't make the fields after it seem to change. */
export function copyState(state: object): StateCopy {
  return Object.fromEntries(
    Object.keys(state)
      .slice(0, FIELDS_MAX)
      .map((field) => [field, safeCopy(Object.getOwnPropertyDescriptor(state, field)?.value, FIELD_ITEMS_MAX).value]),
  );
}

/** Describes each field that differs between two results of `copyState`, such as `log [1] → [1 1]`. */
export function describeStateChanges(before: StateCopy, after: StateCopy): readonly StateChange[] {
  const changed = Object.keys({ ...before, ...after }).filter((field) => !isEqual(before[field], after[field]));
  return changed.flatMap((field) => {
    const [from, to] = [before, after].map((state) =>
      inProtocolFormat(() => formatterOf(state).value?.(field, state[field])),
    );
    if (from !== undefined && to !== undefined && from !== to && to.length + from.length <= 2 * VALUE_LENGTH)
      return { names: [`.${field}`], text: `${field} ${from} → ${to}` };
    return diffValues(before[field], after[field], shouldDescend).map((change) => {
      const accessors = change.path.map(({ accessor }) => accessor);
      const [old, current] = [change.before, change.after].map((value) =>
        value === absent ? undefined : copyText(value, VALUE_LENGTH),
      );
      const outcome =
        current === undefined
          ? 'is removed'
          : old === undefined || old === current
            ? `becomes ${current}`
            : `${old} → ${current}`;
      return { names: [`.${field}`, ...accessors], text: `${field}${accessors.join('')} ${outcome}` };
    });
  });
}

/** A short collection is shown whole. */
function shouldDescend(before: object, after: object): boolean {
  if (before instanceof Opaque || after instanceof Opaque) return false;
  return (
    isRecord(after) ||
    (copyText(after, Infinity).length > VALUE_LENGTH && copyText(before, Infinity).length > 'Map {}'.length)
  );
}

/** Describes effects in order. Equal messages to several nodes count as one. */
export function describeEffects(effects: readonly Effect[]): readonly string[] {
  const texts = effects.map((effect) => {
    if (effect.kind === 'reply') return `replies ${boundedText(effect.reply)}`;
    if (effect.kind === 'cancel') return `cancels the timer “${effect.name}”`;
    if (effect.kind === 'timer')
      return isSleep(effect.name)
        ? describeTimer(effect.name)
        : `sets the timer “${effect.name}” to ${effect.afterMs} ms`;
    if (effect.kind !== 'send') return describeEffect(effect) ?? '';
    const { message } = effect;
    const recipients = effects.flatMap((other) =>
      other.kind === 'send' && isEqual(other.message, message) ? [other.to] : [],
    );
    return `sends ${recipients.join(', ')} ${inProtocolFormat(() => describeMessage(message)) ?? boundedText(message)}`;
  });
  return [...new Set(texts)];
}

function boundedText(value: unknown): string {
  return copyText(safeCopy(value, FIELD_ITEMS_MAX).value, VALUE_LENGTH);
}

/** A protocol's formatter may throw, because the submission's data need not have the contract's shape. */
function inProtocolFormat(format: () => string | undefined): string | undefined {
  try {
    return format();
  } catch {
    return undefined;
  }
}
