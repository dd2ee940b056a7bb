import { isRecord } from '../../harness/kernel/plain.ts';
import { suggestion, unknownFields } from '../../base/text/typos.ts';
import type { StateType } from './state-type.ts';

export interface Context {
  /** Where the value is, such as `table.rows[2].calls[0]`. */
  readonly path: string;
  /** Undefined if it can't be determined, or if the states come from the submission. */
  readonly stateType?: StateType | undefined;
  /** Set if the values come from the submission or from chance, so that a missing or empty one is not the suite's fault. */
  readonly isComputed?: boolean;
  /** Set unless `grade dev check` validates the suite. */
  readonly isGrading?: boolean;
}

/** A runtime validator for the arguments that test suites pass to the grader. Returns one message per problem. */
export type Schema = (value: unknown, context: Context) => readonly string[];

interface Optional {
  readonly optional: Schema;
}

/** One schema for each field of T. The compiler rejects a missing or extra field, and wrong optionality. */
export type Fields<T> = { readonly [K in keyof T]-?: object extends Pick<T, K> ? Optional : Schema };

export type Variants<T extends { readonly do: string }> = {
  readonly [Variant in T as Variant['do']]: Fields<Omit<Variant, 'do'>>;
};

export const anything: Schema = () => [];

export const required: Schema = (value, { path, isComputed }) =>
  value === undefined && !isComputed ? [`${path} is missing or undefined. Give it a value.`] : [];

/** For a field that a suite should have, but without which its verdicts are still right. A grading doesn't check it. */
export function advised(schema: Schema = required): Schema {
  return (value, context) => (context.isGrading ? [] : schema(value, context));
}

export function optional(schema: Schema = anything): Optional {
  return { optional: schema };
}

function childContext(context: Context, step: string): Context {
  return { ...context, path: context.path + step };
}

/** An object with only these fields. `refine` runs once they are valid, so that a typo is not reported twice. */
export function object<T>(fields: Fields<T>, refine?: (value: T, context: Context) => readonly string[]): Schema {
  const names = Object.keys(fields);
  const entries = Object.entries<Schema | Optional>(fields);
  return (value, context) => {
    if (typeof value !== 'object' || value === null) return [`${context.path} must be an object.`];
    const problems = [...unknownFields(value, names, context.path)];
    for (const [key, field] of entries) {
      const item: unknown = Reflect.get(value, key);
      if (typeof field === 'function') problems.push(...field(item, childContext(context, `.${key}`)));
      else if (item !== undefined) problems.push(...field.optional(item, childContext(context, `.${key}`)));
    }
    return problems.length > 0 ? problems : (refine?.(value as T, context) ?? []);
  };
}

/** A union that is discriminated by `do`. */
export function union<T extends { readonly do: string }>(variants: Variants<T>): Schema {
  const byTag = new Map<unknown, Schema>(
    Object.entries<object>(variants).map(([tag, fields]) => [tag, object<{ do: string }>({ do: required, ...fields })]),
  );
  return (value, context) => {
    if (!isRecord(value)) return [`${context.path} must be an object.`];
    const variant = byTag.get(value['do']);
    return variant ? variant(value, context) : keyOf<string>(variants)(value['do'], childContext(context, '.do'));
  };
}

/** One of the keys of a record, which the compiler can check for completeness. */
export function keyOf<Key extends string>(choices: Readonly<Record<Key, unknown>>): Schema {
  const known = Object.keys(choices);
  return (value, { path }) =>
    known.includes(value as string)
      ? []
      : [`${path} can't be \`${String(value)}\`. ${suggestion(String(value), known)}`];
}

export function list(item: Schema): Schema {
  return (value, context) => {
    if (!Array.isArray(value)) return [`${context.path} must be an array.`];
    return value.flatMap((one: unknown, index) => {
      const label = isRecord(one) && typeof one['name'] === 'string' ? `“${one['name']}”` : index;
      return item(one, childContext(context, `[${label}]`));
    });
  };
}

export function nonEmptyList(item: Schema): Schema {
  return (value, context) =>
    Array.isArray(value) && value.length === 0 && !context.isComputed
      ? [`${context.path} is empty, so nothing is checked. Add at least one entry.`]
      : list(item)(value, context);
}

/** An object with arbitrary keys. */
export function record(item: Schema): Schema {
  return (value, context) =>
    isRecord(value)
      ? Object.entries(value).flatMap(([key, one]) => item(one, childContext(context, `.${key}`)))
      : [`${context.path} must be an object.`];
}
