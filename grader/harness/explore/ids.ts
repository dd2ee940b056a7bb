import { invariant } from '../kernel/invariant.ts';

/**
 * The model checker stores each distinct value once, and refers to it by its index. One kind of id can't be passed as
 * another. A plain number can be passed as any, because ids are read back from typed arrays.
 */
export type Id<Kind extends string> = number & { readonly idOf?: Kind };

/** Identifies a `LocalState`: one node's state, disk and timers. */
export type LocalStateId = Id<'local state'>;
/** Identifies an `Envelope`: a message, reply or client request, with its recipient. */
export type MessageId = Id<'message'>;
/** Identifies a `NodeInput`: something that happens to a node, such as an arrival or a crash. */
export type InputId = Id<'input'>;
/** Identifies a `Transition`: an outcome of one input in one local state. */
export type TransitionId = Id<'transition'>;
/** Identifies the list of `Budget`s that a transition is charged to. */
export type CostId = Id<'cost'>;

/** A local state and an input, on which node code is to be run. */
export type RunRequest = readonly [LocalStateId, InputId];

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
