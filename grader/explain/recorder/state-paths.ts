import { isObject } from '../../harness/kernel/plain.ts';
import { clip } from '../../harness/protocol/value-text.ts';
import type { MemberVisitor } from '../../harness/protocol/safe-copy.ts';
import { operandsOf, type Expression } from './statements.ts';

/** The keys that lead from a node's state to one of its parts. */
export type StatePath = readonly string[];

/** What the recorder knows of an evaluated expression, as far as a path needs it. */
export interface PathOperand {
  readonly slot: number;
  /** For a primitive value: its form as a key in a `StatePath`. */
  readonly key?: string | undefined;
  /** For an object that is part of the node's state. */
  readonly path?: StatePath | undefined;
}

const KEY_LENGTH_MAX = 120;
/** The recorder skips the value of a variable with this name. Under any other name, the state has an empty path. */
const STATE = 'state';

/** Runs no conversion of an object. */
export function pathKeyOf(key: unknown): string {
  return isObject(key) || typeof key === 'function' ? '' : clip(String(key), KEY_LENGTH_MAX);
}

/** Whether one path leads into the other. */
export function overlaps(a: StatePath, b: StatePath): boolean {
  return a.every((key, i) => i >= b.length || key === b[i]);
}

/** Returns a part of a copied state, or undefined if there is none. */
export function valueAt(state: unknown, path: StatePath): unknown {
  return path.reduce((owner, key): unknown => {
    if (owner instanceof Map) return owner.get([...owner.keys()].find((one) => pathKeyOf(one) === key));
    return isObject(owner) && Object.hasOwn(owner, key) ? Reflect.get(owner, key) : undefined;
  }, state);
}

/** Whether an expression reads a field, an item or a Map's entry. */
export function isAccess({ kind, operator = '' }: Expression): boolean {
  return kind === 'lookup' || (kind === 'name' && operator !== '') || (kind === 'call' && /^(get|has)$/.test(operator));
}

/** Returns the part of the node's state that an expression read, if any. */
export function statePathOf(operands: readonly PathOperand[], expression: Expression): StatePath | undefined {
  const seen = ({ slot }: Expression): PathOperand | undefined => operands.find((one) => one.slot === slot);
  const { kind, operator, parts } = expression;
  const [owner, key] = operandsOf(expression);
  if (!owner || !isAccess(expression)) return kind === 'name' && parts[0] === STATE ? [] : seen(expression)?.path;
  const name = key ? (key.literal ?? seen(key)?.key) : operator;
  const ownerPath = statePathOf(operands, owner);
  return ownerPath && name !== undefined ? [...ownerPath, String(name)] : undefined;
}

/** Remembers where each object of the nodes' states was first seen, so that a read through an alias has a path too. */
export class StatePaths {
  readonly #paths = new WeakMap<object, StatePath>();

  addRoot(state: object): void {
    this.#paths.set(state, []);
  }

  readonly addMember: MemberVisitor = (owner, key, member) => {
    if (isObject(member) && !this.#paths.has(member))
      this.#paths.set(member, [...(this.#paths.get(owner) ?? []), pathKeyOf(key)]);
  };

  pathOf(value: unknown): StatePath | undefined {
    return isObject(value) ? this.#paths.get(value) : undefined;
  }
}
