export const ABSENT = -1;
const INITIAL_SLOTS = 1024;

/**
 * A hash map from pairs of non-negative integers to non-negative integers. Uses open addressing in one typed array, so
 * it can hold tens of millions of entries without allocating objects.
 */
export class PairTable<A extends number = number, B extends number = number, Value extends number = number> {
  /** Three integers per slot: the pair, and its value + 1 (0 marks an empty slot). */
  #slots = new Int32Array(3 * INITIAL_SLOTS);
  #mask = INITIAL_SLOTS - 1;
  #size = 0;

  get(a: A, b: B): Value | typeof ABSENT {
    const slots = this.#slots;
    let slot = hashPair(a, b) & this.#mask;
    for (;;) {
      const at = 3 * slot;
      const value = slots[at + 2] as number;
      if (value === 0) return ABSENT;
      if (slots[at] === a && slots[at + 1] === b) return (value - 1) as Value;
      slot = (slot + 1) & this.#mask;
    }
  }

  /** Inserts a pair, which must not be present yet. */
  add(a: A, b: B, value: Value): void {
    // Keep the table at most half full, so that probe sequences stay short.
    if (2 * ++this.#size > this.#mask) this.#grow();
    this.#put(a, b, value + 1);
  }

  #put(a: number, b: number, stored: number): void {
    const slots = this.#slots;
    let slot = hashPair(a, b) & this.#mask;
    while (slots[3 * slot + 2] !== 0) slot = (slot + 1) & this.#mask;
    slots[3 * slot] = a;
    slots[3 * slot + 1] = b;
    slots[3 * slot + 2] = stored;
  }

  #grow(): void {
    const old = this.#slots;
    this.#mask = 2 * this.#mask + 1;
    this.#slots = new Int32Array(3 * (this.#mask + 1));
    for (let at = 0; at < old.length; at += 3) {
      const stored = old[at + 2] as number;
      if (stored !== 0) this.#put(old[at] as number, old[at + 1] as number, stored);
    }
  }
}

/** Hashes two small integers to 32 bits, with well-mixed low bits. */
function hashPair(a: number, b: number): number {
  let hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0xc2b2ae35);
  return hash ^ (hash >>> 13);
}
