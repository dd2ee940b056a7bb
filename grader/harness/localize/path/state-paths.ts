import { isObject } from '../../kernel/plain.ts';
import { clip } from '../../protocol/value-text.ts';
import type { MemberVisitor } from './safe-copy.ts';

/** The keys that lead from a node's state to one of its parts. */
export type StatePath = readonly string[];

const KEY_LENGTH_MAX = 120;

/** Runs no conversion of an object. */
export function pathKeyOf(key: unknown): string {
  return isObject(key) || typeof key === 'function' ? '' : clip(String(key), KEY_LENGTH_MAX);
}

/** Whether one path leads into the other. */
export function overlaps(a: StatePath, b: StatePath): boolean {
  return a.every((key, i) => i >= b.length || key === b[i]);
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
