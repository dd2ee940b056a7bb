import { isRecord } from '../../kernel/plain.ts';

/** A primitive type such as `number`, a literal in JSON, `unknown`, or a key of `Shapes`. */
export type TypeName = string;

/** A TypeScript type as data. */
export type Shape =
  | { readonly oneOf: readonly TypeName[] }
  | { readonly items: TypeName }
  | { readonly fields: Readonly<Record<string, TypeName>>; readonly otherFields?: TypeName };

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
}

/** Returns the first part of a value that doesn't fit the type. Extra fields are allowed, and NaN doesn't count as a number. */
export function findTypeMismatch(value: unknown, type: TypeName, shapes: Shapes, path = ''): TypeMismatch | undefined {
  const shape = shapes[type];
  if (!matchesShallowly(value, type, shapes)) return { path, value, type };
  if (!shape) return undefined;
  if ('oneOf' in shape) {
    const members = shape.oneOf.filter((member) => matchesShallowly(value, member, shapes));
    const mismatches = members.map((member) => findTypeMismatch(value, member, shapes, path));
    if (mismatches.includes(undefined)) return undefined;
    // A member whose tag differs is not the one that was meant.
    const meant = members.length === 1 ? 0 : members.findIndex((member) => hasTagsOf(value, shapes[member]));
    return mismatches[meant] ?? { path, value, type };
  }
  for (const [accessor, part, partType] of partsOf(value, shape)) {
    const mismatch = findTypeMismatch(part, partType, shapes, path + accessor);
    if (mismatch) return mismatch;
  }
  return undefined;
}

function partsOf(value: unknown, shape: Exclude<Shape, { oneOf: unknown }>): readonly [string, unknown, TypeName][] {
  if ('items' in shape) return Array.from(value as readonly unknown[], (item, i) => [`[${i}]`, item, shape.items]);
  const { fields, otherFields = 'unknown' } = shape;
  const record = value as Readonly<Record<string, unknown>>;
  const types = new Map(Object.entries(fields));
  return Object.keys({ ...fields, ...record }).map((key) => [`.${key}`, record[key], types.get(key) ?? otherFields]);
}

function matchesShallowly(value: unknown, type: TypeName, shapes: Shapes): boolean {
  const shape = shapes[type];
  if (shape && 'oneOf' in shape) return shape.oneOf.some((member) => matchesShallowly(value, member, shapes));
  if (shape) return 'items' in shape ? Array.isArray(value) : isRecord(value);
  if (isLiteral(type)) return value === JSON.parse(type);
  return type === 'unknown' || (typeof value === type && !Number.isNaN(value));
}

function hasTagsOf(value: unknown, shape: Shape | undefined): boolean {
  if (!isRecord(value) || !shape || !('fields' in shape)) return true;
  return Object.entries(shape.fields).every(([key, type]) => !isLiteral(type) || value[key] === JSON.parse(type));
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
