import { isRecord } from '../../kernel/plain.ts';

/** A primitive type such as `number`, a literal in JSON, `unknown`, or a key of `Shapes`. */
export type TypeName = string;

type Fields<T> = Readonly<Record<string, T>>;

/** A TypeScript type as data. */
export type Shape =
  | { readonly oneOf: readonly TypeName[] }
  | { readonly items: TypeName }
  | { readonly fields: Fields<TypeName>; readonly otherFields?: TypeName };

export type Shapes = Readonly<Record<TypeName, Shape>>;

/** The types of a task's `contract.ts`. */
export interface ContractTypes {
  /** For each export, the types of its result and of its `state` parameter, if it has one. */
  readonly functions: Readonly<Record<string, { readonly result: TypeName; readonly state?: TypeName }>>;
  /** The messages and replies, by the value of their `type` field. */
  readonly messages: Readonly<Record<string, TypeName>>;
}

export interface Contract extends ContractTypes {
  readonly shapes: Shapes;
}

/** The part of a value that has the wrong type. */
export interface TypeMismatch {
  /** Such as `.entries[2].term`, or empty for the whole value. */
  readonly path: string;
  readonly value: unknown;
  readonly type: TypeName;
  /** Set if the value fits, but for this field. */
  readonly unknownField?: string;
}

export interface MatchOptions {
  /** Rejects fields that the type doesn't have. */
  readonly isExact?: boolean;
  /** Allows missing fields, except within arrays. */
  readonly isPartial?: boolean | undefined;
  /** Lets a union of tagged objects have further members, such as a command with an unknown `op`. */
  readonly allowsOtherTags?: boolean;
}

/** Returns the first part of a value that doesn't fit the type. NaN doesn't count as a number. */
export function findTypeMismatch(
  value: unknown,
  type: TypeName,
  shapes: Shapes,
  path = '',
  options: MatchOptions = {},
): TypeMismatch | undefined {
  const shape = shapes[type];
  if (options.isPartial && value === undefined) return undefined;
  if (!matchesShallowly(value, type, shapes)) return { path, value, type };
  if (!shape) return undefined;
  if ('oneOf' in shape) {
    const members = shape.oneOf.filter((member) => matchesShallowly(value, member, shapes));
    // A member whose tag differs is not the one that was meant.
    const meant =
      members.length === 1 ? members : members.filter((member) => hasTagsOf(value, shapes[member], options));
    const mismatches = meant.map((member) => findTypeMismatch(value, member, shapes, path, options));
    if (mismatches.length > 0) return mismatches.includes(undefined) ? undefined : mismatches[0];
    const isOtherMember = options.allowsOtherTags && members.every((member) => hasOtherTag(value, shapes[member]));
    return isOtherMember ? undefined : { path, value, type };
  }
  if ('fields' in shape) return findFieldMismatch(value as Fields<unknown>, type, shape, shapes, path, options);
  const [items, itemOptions] = [value as readonly unknown[], { ...options, isPartial: false }];
  for (let i = 0; i < items.length; i++) {
    const mismatch = findTypeMismatch(items[i], shape.items, shapes, `${path}[${i}]`, itemOptions);
    if (mismatch) return mismatch;
  }
  return undefined;
}

function findFieldMismatch(
  value: Fields<unknown>,
  type: TypeName,
  { fields, otherFields }: Extract<Shape, { fields: unknown }>,
  shapes: Shapes,
  path: string,
  options: MatchOptions,
): TypeMismatch | undefined {
  const others = Object.keys(value).filter((key) => !Object.hasOwn(fields, key));
  const [unknownField] = others;
  if (options.isExact && otherFields === undefined && unknownField !== undefined)
    return { path, value, type, unknownField };
  for (const key of Object.keys(fields).concat(others)) {
    const fieldType = (Object.hasOwn(fields, key) ? fields[key] : otherFields) ?? 'unknown';
    const mismatch = findTypeMismatch(value[key], fieldType, shapes, `${path}.${key}`, options);
    if (mismatch) return mismatch;
  }
  return undefined;
}

function matchesShallowly(value: unknown, type: TypeName, shapes: Shapes): boolean {
  const shape = shapes[type];
  if (shape && 'oneOf' in shape) return shape.oneOf.some((member) => matchesShallowly(value, member, shapes));
  if (shape) return 'items' in shape ? Array.isArray(value) : isRecord(value);
  if (type === 'unknown' || (typeof value === type && !Number.isNaN(value))) return true;
  return value !== undefined && value === literalOf(type);
}

function hasTagsOf(value: unknown, shape: Shape | undefined, { isPartial }: MatchOptions): boolean {
  if (!isRecord(value)) return true;
  return tagsOf(shape).every(([key, tag]) => value[key] === tag || (isPartial && value[key] === undefined));
}

function hasOtherTag(value: unknown, shape: Shape | undefined): boolean {
  return isRecord(value) && tagsOf(shape).some(([key]) => typeof value[key] === 'string');
}

// Every grading checks the states of thousands of rows, so these two are cached.
const literals = new Map<TypeName, unknown>();
const tags = new WeakMap<Shape, readonly (readonly [string, unknown])[]>();

/** Returns undefined for a type that is not a literal. */
function literalOf(type: TypeName): unknown {
  return literals.getOrInsertComputed(type, () => (isLiteral(type) ? JSON.parse(type) : undefined));
}

/** Returns the fields whose type is a literal, with their values. */
function tagsOf(shape: Shape | undefined): readonly (readonly [string, unknown])[] {
  if (!shape || !('fields' in shape)) return [];
  return tags.getOrInsertComputed(shape, () =>
    Object.entries(shape.fields).flatMap(([key, type]) => (isLiteral(type) ? [[key, literalOf(type)] as const] : [])),
  );
}

export function isLiteral(type: TypeName): boolean {
  return /^("[^"]*"|-?\d+|true|false|null)$/.test(type);
}

/** Describes a type for a learner, such as `{term, command} or null`. */
export function describeType(type: TypeName, shapes: Shapes): string {
  const shape = shapes[type];
  if (!shape) return isLiteral(type) || type === 'undefined' ? type : `a ${type}`;
  if ('items' in shape) return 'an array';
  if ('oneOf' in shape) return [...new Set(shape.oneOf.map((member) => describeType(member, shapes)))].join(' or ');
  const required = Object.entries(shape.fields).flatMap(([key, field]) => {
    if (isLiteral(field)) return `${key}: ${field}`;
    return field === 'unknown' || !matchesShallowly(undefined, field, shapes) ? key : [];
  });
  return required.length === 0 ? 'an object' : `{${required.join(', ')}}`;
}
