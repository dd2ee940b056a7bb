import { isEqual, isObject } from '../harness/kernel/plain.ts';
import type { NodeId } from '../harness/node/node.ts';
import type { CallOutcome } from '../harness/suite/row.ts';
import { simpleFieldsOf } from '../harness/trace/action-of.ts';
import { wrong, type Action, type WrongFact } from '../harness/trace/wrong-fact.ts';

/** Attributes a fact to the call whose outcome has this index. An index of -1 leaves the fact unchanged. */
export function inCallAt(index: number, fact: WrongFact): WrongFact {
  return index < 0 ? fact : { ...fact, call: index + 1 };
}

/** Like `wrong.action`, for values that come from the submission. Only the simple ones identify the action. */
export function wrongAction(kind: Action['kind'], values: unknown, field?: string): WrongFact {
  return wrong.action(kind, simpleFieldsOf(values), field);
}

/**
 * States that a sent message, or one `field` of it, is wrong. Given the row's `outcomes` from the first call on, it also
 * names the call that sent the message.
 */
export function wrongSend(
  { to, message }: { readonly to: NodeId; readonly message: object },
  field?: string,
  outcomes: readonly Pick<CallOutcome, 'effects'>[] = [],
): WrongFact {
  const index = outcomes.findIndex(({ effects }) =>
    effects.some((effect) => effect.kind === 'send' && effect.to === to && effect.message === message),
  );
  return inCallAt(index, wrong.action('send', { ...simpleFieldsOf(message), to }, field));
}

/** Returns the path to the first field of `expected` that has another value in `actual`. It is empty if there is none. */
export function differingField(actual: unknown, expected: object): readonly [] | readonly [field: string] {
  if (!isObject(actual)) return [];
  const found = Object.entries(expected).find(([name, value]) => !isEqual(actual[name], value));
  return found ? [found[0]] : [];
}
