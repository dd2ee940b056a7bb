import { canonicalText } from '../../../harness/kernel/plain.ts';

/**
 * Returns a string key that is equal exactly when the plain data is equal. The order of object fields, Set members and
 * Map entries is ignored; array order matters.
 */
export function keyOf(data: unknown): string {
  return canonicalText(data);
}

/**
 * A work queue for a search: `take` is first in, first out, and `takeLast` is last in, first out. Both take constant
 * time.
 */
export class SearchQueue<Item> {
  readonly #items: Item[] = [];
  #next = 0;

  get size(): number {
    return this.#items.length - this.#next;
  }

  add(item: Item): void {
    this.#items.push(item);
  }

  /** Removes and returns the oldest item, or undefined if the queue is empty. */
  take(): Item | undefined {
    return this.size === 0 ? undefined : this.#items[this.#next++];
  }

  /** Removes and returns the newest item, or undefined if the queue is empty. */
  takeLast(): Item | undefined {
    return this.size === 0 ? undefined : this.#items.pop();
  }
}
