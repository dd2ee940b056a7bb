import { openDB, type DBSchema, type IDBPDatabase, type StoreNames } from 'idb';
import { FORMAT } from './local-store.ts';
import type { SourceRecord } from './source-record.ts';
import type { Version } from './work.ts';
import type { Grading } from './workspace-types.ts';

/** A browser may never answer a request to open a database. */
const OPEN_TIMEOUT_MS = 10_000;

interface Schema extends DBSchema {
  /** Keyed by task id and the hash of the text. */
  versions: { key: [string, string]; value: Version };
  /** The last grading of each task. */
  gradings: { key: string; value: Grading & { readonly workbookVersion?: string } };
}

interface SourceSchema extends DBSchema {
  /** Keyed by task id. */
  sources: { key: string; value: SourceRecord };
}

export type Database = IDBPDatabase<Schema>;
export type SourceDatabase = IDBPDatabase<SourceSchema>;

export function databaseOpener(site: string, isAllowed: () => boolean): () => Promise<Database> {
  return opener<Schema>(site, ['versions', 'gradings'], isAllowed);
}

/**
 * Sources have their own database. A new store in the other would need an upgrade, which an open tab of an earlier
 * release could block, and after which that tab could not store versions.
 */
export function sourceDatabaseOpener(site: string, isAllowed: () => boolean): () => Promise<SourceDatabase> {
  return opener<SourceSchema>(`${site} sources`, ['sources'], isAllowed);
}

/** Returns a function that gives an IndexedDB database, or rejects. It reconnects after a lost connection. */
function opener<Stores extends DBSchema>(
  name: string,
  stores: readonly StoreNames<Stores>[],
  isAllowed: () => boolean,
): () => Promise<IDBPDatabase<Stores>> {
  let connection: Promise<IDBPDatabase<Stores>> | undefined;
  const forget = (): void => (connection = undefined);
  const connect = async (): Promise<IDBPDatabase<Stores>> => {
    const database = await openDB<Stores>(name, FORMAT, {
      upgrade: (created) => {
        for (const store of stores) created.createObjectStore(store);
      },
      blocking: () => {
        database.close();
        forget();
      },
      terminated: forget,
    });
    return database;
  };
  return async () => {
    if (!isAllowed()) throw new Error('The stored work has a newer format.');
    try {
      return await (connection ??= Promise.race([connect(), rejectAfter(OPEN_TIMEOUT_MS)]));
    } catch (error) {
      forget();
      throw error;
    }
  };
}

function rejectAfter(delayMs: number): Promise<never> {
  return new Promise((_, reject) => setTimeout(() => reject(new Error('The database did not open.')), delayMs));
}
