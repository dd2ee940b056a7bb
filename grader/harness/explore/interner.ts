import { invariant } from '../kernel/invariant.ts';

/** Assigns consecutive ids, starting at 0, to values identified by a string key. */
export class Interner<T, ItemId extends number = number> {
  readonly items: T[] = [];
  readonly #ids = new Map<string, ItemId>();

  idOf(key: string, create: () => T): ItemId {
    let id = this.#ids.get(key);
    if (id === undefined) {
      id = this.items.length as ItemId;
      this.#ids.set(key, id);
      this.items.push(create());
    }
    return id;
  }

  item(id: ItemId): T {
    // An item may itself be undefined.
    invariant(id >= 0 && id < this.items.length, 'an item for each interned id');
    return this.items[id] as T;
  }
}
