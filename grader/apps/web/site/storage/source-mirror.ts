import type { SourceDatabase } from './database.ts';
import { isQuotaError } from './local-store.ts';
import { buildsOn, isSourceRecord, type SourceRecord } from './source-record.ts';
import type { SourceStore } from './source-store.ts';
import type { Durability } from './workspace-types.ts';

/** A copy of each task's record, on disk as soon as a write resolves. Both methods may reject. */
export interface SourceCopies {
  readonly readAll: () => Promise<ReadonlyMap<string, SourceRecord>>;
  /** Atomically writes `record`, unless there is a copy that `isReplaceable` refuses. Returns that copy. */
  readonly put: (
    task: string,
    record: SourceRecord,
    isReplaceable: (copy: SourceRecord) => boolean,
  ) => Promise<SourceRecord | undefined>;
}

/**
 * Copies every change of the sources to the database, because a browser may take a minute to write `localStorage` to
 * disk. It first recovers what the database has. After a failure, the next change tries again. The database alone is
 * not enough either, because a reload can lose a write to it.
 */
export class SourceMirror {
  /** Resolves when the first attempt to recover has ended. */
  readonly opened: Promise<void>;
  readonly #sources: SourceStore;
  readonly #copies: SourceCopies;
  readonly #versionsSettled: () => Promise<unknown>;
  readonly #onDurabilityChange: () => void;
  readonly #changedTasks = new Set<string>();
  /** By task, the last copy that may be overwritten because its text is in the editor or in a version. */
  readonly #keptCopies = new Map<string, SourceRecord>();
  #recovery: Promise<void> | undefined;
  #isWriting = false;
  #durability: Durability = 'pending';

  constructor(
    sources: SourceStore,
    copies: SourceCopies,
    versionsSettled: () => Promise<unknown>,
    onDurabilityChange: () => void,
  ) {
    this.#sources = sources;
    this.#copies = copies;
    this.#versionsSettled = versionsSettled;
    this.#onDurabilityChange = onDurabilityChange;
    sources.watch((task) => {
      this.#changedTasks.add(task);
      void this.#writeChanges();
    });
    this.opened = this.#recoverOnce().catch(() => undefined);
    void this.#writeChanges();
  }

  get durability(): Durability {
    return this.#durability;
  }

  #recoverOnce(): Promise<void> {
    return (this.#recovery ??= this.#copies.readAll().then(
      (copies) => this.#recover(copies),
      (error: unknown) => {
        this.#recovery = undefined;
        throw error;
      },
    ));
  }

  #recover(copies: ReadonlyMap<string, SourceRecord>): void {
    for (const [task, copy] of copies) {
      this.#sources.recover(task, copy);
      this.#keptCopies.set(task, copy);
    }
    for (const [task, record] of this.#sources.records)
      if (!buildsOn(copies.get(task), record)) this.#changedTasks.add(task);
  }

  /** One write is in progress at a time. The edits made meanwhile go into the next. */
  async #writeChanges(): Promise<void> {
    if (this.#isWriting) return;
    this.#isWriting = true;
    if (this.#durability === 'durable') this.#setDurability('pending');
    try {
      await this.#recoverOnce();
      // The loop also visits the tasks that are added while it waits.
      for (const task of this.#changedTasks) await this.#write(task);
      this.#setDurability('durable');
    } catch {
      this.#setDurability('failed');
    } finally {
      this.#isWriting = false;
    }
  }

  async #write(task: string): Promise<void> {
    const record = this.#sources.records.get(task);
    if (!record) return;
    // A deletion must not reach the disk before the version that keeps the deleted text.
    await this.#versionsSettled();
    const isReplaceable = (copy: SourceRecord): boolean =>
      buildsOn(record, copy) || buildsOn(this.#keptCopies.get(task), copy) || isSameText(copy, record);
    const refused = await this.#copies.put(task, record, isReplaceable);
    this.#changedTasks.delete(task);
    if (this.#sources.records.get(task) !== record) this.#changedTasks.add(task);
    else if (refused && !buildsOn(refused, record)) {
      this.#sources.keepConflicting(task, refused);
      this.#keptCopies.set(task, refused);
      this.#changedTasks.add(task);
    }
  }

  #setDurability(durability: Durability): void {
    if (durability === this.#durability) return;
    this.#durability = durability;
    this.#onDurabilityChange();
  }
}

/** A later record with the same text stays, because it knows more edits. */
function isSameText(copy: SourceRecord, record: SourceRecord): boolean {
  return copy.text === record.text && !buildsOn(copy, record);
}

/** Keeps the copies in IndexedDB. A write that doesn't fit is repeated once, after `makeRoom`. */
export function openSourceCopies(database: () => Promise<SourceDatabase>, makeRoom: () => Promise<void>): SourceCopies {
  const put: SourceCopies['put'] = async (task, record, isReplaceable) => {
    const { store, done } = (await database()).transaction('sources', 'readwrite', { durability: 'strict' });
    const write = async (): Promise<SourceRecord | undefined> => {
      const copy = await store.get(task);
      if (isSourceRecord(copy) && !isReplaceable(copy)) return copy;
      await store.put(record, task);
      return undefined;
    };
    const [refused] = await Promise.all([write(), done]);
    return refused;
  };

  return {
    readAll: async () => {
      const { store, done } = (await database()).transaction('sources');
      const [tasks, copies] = await Promise.all([store.getAllKeys(), store.getAll(), done]);
      return new Map(tasks.flatMap((task, i) => (isSourceRecord(copies[i]) ? [[task, copies[i]] as const] : [])));
    },
    put: (...write) =>
      put(...write).catch(async (error: unknown) => {
        if (!isQuotaError(error)) throw error;
        await makeRoom();
        return put(...write);
      }),
  };
}
