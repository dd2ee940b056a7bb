/** Assigns consecutive ids, starting at 0, to values identified by a string key. */
export class Interner<T> {
  readonly items: T[] = [];
  readonly #ids = new Map<string, number>();

  idOf(key: string, create: () => T): number {
    let id = this.#ids.get(key);
    if (id === undefined) {
      id = this.items.length;
      this.#ids.set(key, id);
      this.items.push(create());
    }
    return id;
  }

  item(id: number): T {
    return this.items[id] as T;
  }
}
