import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { FORMAT } from './local-store.ts';
import type { Version } from './work.ts';
import type { Grading } from './workspace-types.ts';

/** A browser may never answer a request to open a database. */
const OPEN_TIMEOUT_MS = 10_000;

interface Schema extends DBSchema {
  /** Keyed by task id and the hash of the text. */
  versions: { key: [string, string]; value: Version };
  /** The last grading of each task. */
  gradings: { key: string; value: Grading };
}

export type Database = IDBPDatabase<Schema>;

/** Returns a function that gives the site's IndexedDB database, or rejects. It reconnects after a lost connection. */
export function databaseOpener(site: string, isAllowed: () => boolean): () => Promise<Database> {
  let connection: Promise<Database> | undefined;
  const forget = (): void => (connection = undefined);
  const connect = async (): Promise<Database> => {
    const database = await openDB<Schema>(site, FORMAT, {
      upgrade: (created) => {
        created.createObjectStore('versions');
        created.createObjectStore('gradings');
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
