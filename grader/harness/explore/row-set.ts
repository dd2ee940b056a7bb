/**
 * The set of visited states: fixed-width rows of 32-bit integers, indexed in insertion order. Uses open addressing and
 * compares whole rows, so a hash collision never merges two states.
 */
export class RowSet {
  readonly width: number;
  size = 0;
  #rows: Int32Array<ArrayBuffer>;
  /** A row's index + 1, or 0 for an empty slot. */
  #slots = new Int32Array(2048);
  #mask = 2047;

  constructor(width: number) {
    this.width = width;
    this.#rows = new Int32Array(width * 1024);
  }

  /** Adds a row. Returns false if it was already present. */
  add(row: Int32Array): boolean {
    let slot = this.#hash(row, 0) & this.#mask;
    for (;;) {
      const stored = this.#slots[slot] as number;
      if (stored === 0) break;
      if (this.#equals(row, (stored - 1) * this.width)) return false;
      slot = (slot + 1) & this.#mask;
    }
    const start = this.size * this.width;
    if (start + this.width > this.#rows.length) this.#rows = doubleCapacity(this.#rows);
    this.#rows.set(row, start);
    this.#slots[slot] = ++this.size;
    if (2 * this.size > this.#mask) this.#grow();
    return true;
  }

  /** Copies row `index` into `target`. */
  read(index: number, target: Int32Array): void {
    const start = index * this.width;
    for (let i = 0; i < this.width; i++) target[i] = this.#rows[start + i] as number;
  }

  #equals(row: Int32Array, start: number): boolean {
    for (let i = 0; i < this.width; i++) if (row[i] !== this.#rows[start + i]) return false;
    return true;
  }

  #hash(row: Int32Array, start: number): number {
    let hash = 0;
    for (let i = 0; i < this.width; i++) {
      hash = Math.imul(hash ^ (row[start + i] as number), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return hash;
  }

  #grow(): void {
    this.#mask = 2 * this.#mask + 1;
    this.#slots = new Int32Array(this.#mask + 1);
    for (let index = 0; index < this.size; index++) {
      let slot = this.#hash(this.#rows, index * this.width) & this.#mask;
      while (this.#slots[slot] !== 0) slot = (slot + 1) & this.#mask;
      this.#slots[slot] = index + 1;
    }
  }
}

/** Copies the numbers into an array twice as long. */
export function doubleCapacity(numbers: Int32Array<ArrayBuffer>): Int32Array<ArrayBuffer> {
  const longer = new Int32Array(2 * numbers.length);
  longer.set(numbers);
  return longer;
}
