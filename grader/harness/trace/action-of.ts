import { isObject } from '../kernel/plain.ts';
import type { EmittedEffect } from './events.ts';

/** Something that code does through `ctx`. A handler also replies by returning a value. */
export interface Action {
  readonly kind: 'send' | 'reply' | 'persist' | 'timer' | 'cancel' | 'execute' | 'apply' | 'decide';
  /**
   * The values that tell it from other actions of its kind: a message's `to` and top-level fields, a reply's or
   * decision's top-level fields, a timer's `name`, or the `index` of an executed or applied entry.
   */
  readonly with: Readonly<Record<string, string | number | boolean | null | undefined>>;
}

const FIELDS_MAX = 16;
const STRING_LENGTH_MAX = 120;

/** Identifies an emitted effect by its simple values. */
export function actionOf(
  effect:
    | EmittedEffect
    | { readonly kind: 'send'; readonly to: string; readonly message: object }
    | { readonly kind: 'reply'; readonly reply: unknown },
): Action {
  switch (effect.kind) {
    case 'send':
      return { kind: 'send', with: { ...simpleFieldsOf(effect.message), to: effect.to } };
    case 'reply':
    case 'answer':
      return { kind: 'reply', with: simpleFieldsOf(effect.reply) };
    case 'apply':
      return { kind: 'apply', with: simpleFieldsOf({ index: effect.index }) };
    case 'decide':
      return { kind: 'decide', with: simpleFieldsOf(effect.value) };
    case 'persist':
      return { kind: 'persist', with: {} };
  }
}

/** Returns the fields that hold a short string, a finite number, a boolean or null. It runs no getter. */
export function simpleFieldsOf(value: unknown): Action['with'] {
  if (!isObject(value)) return {};
  const fields = Object.keys(value)
    .slice(0, FIELDS_MAX)
    .map((name): [string, unknown] => [name, Object.getOwnPropertyDescriptor(value, name)?.value]);
  return Object.fromEntries(
    fields.filter(([name, field]) => name.length <= STRING_LENGTH_MAX && isSimple(field)),
  ) as Action['with'];
}

function isSimple(value: unknown): boolean {
  if (typeof value === 'string') return value.length <= STRING_LENGTH_MAX;
  return value === null || typeof value === 'boolean' || Number.isFinite(value);
}
