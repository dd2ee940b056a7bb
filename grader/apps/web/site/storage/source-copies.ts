import type { SourceDatabase } from './database.ts';
import { isQuotaError } from './local-store.ts';
import type { SourceCopies } from './source-mirror.ts';
import { isSourceRecord, type SourceRecord } from './source-record.ts';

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
