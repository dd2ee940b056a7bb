import { randomFor, type Random } from '../../../harness/kernel/random.ts';
import type { KvOperation } from '../../../harness/node/kv.ts';

/** A key is retired after this many operations, because checking time grows much faster than its history. */
const OPERATIONS_PER_KEY = 120;
const VALUE_COUNT = 5;

/**
 * A client's role, as in Maelstrom's linearizable key-value workload (lin-kv). A `write` client issues twice as many
 * compare-and-set (cas) operations as writes.
 */
export type OperationKind = 'read' | 'write' | 'any';

/** Generates operations over few keys and values, so that they conflict often. */
export class Workload {
  readonly #random: Random;
  /** The active keys and their use counts. A retired key is replaced by an unused one. */
  readonly #keys: { name: number; uses: number }[];
  #nextKey: number;

  constructor(seed: number, keys: number) {
    this.#random = randomFor(seed, 'workload');
    this.#keys = Array.from({ length: keys }, (_, name) => ({ name, uses: 0 }));
    this.#nextKey = keys;
  }

  /** All keys so far, including the retired ones. */
  get allKeys(): readonly string[] {
    return Array.from({ length: this.#nextKey }, (_, name) => String(name));
  }

  /** Returns the next operation. Its `key` is the JSON text of the key sent over the wire. */
  next(kind: OperationKind): KvOperation {
    const random = this.#random;
    const slot = random.pick(this.#keys);
    if (slot.uses++ === OPERATIONS_PER_KEY) Object.assign(slot, { name: this.#nextKey++, uses: 1 });
    const key = String(slot.name);
    const value = (): number => random.between(0, VALUE_COUNT - 1);
    if (kind === 'read' || (kind === 'any' && random.chance(0.5))) return { type: 'read', key };
    return random.between(0, 2) === 0
      ? { type: 'write', key, value: value() }
      : { type: 'cas', key, from: value(), to: value() };
  }
}
