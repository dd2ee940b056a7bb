import { digestOf } from '../../../harness/trace/trace.ts';
import type { Database } from './database.ts';
import { isQuotaError, type LocalStore } from './local-store.ts';
import { isVersion, parseChecked, type Version } from './work.ts';
import type { WorkspaceChange } from './workspace-types.ts';

const KEY_START = 'version ';

export interface VersionStore {
  /** Stores the version synchronously in the local store, and then moves it to the database, which has more room. */
  readonly keep: (version: Version) => Promise<void>;
  /** The versions of one task or of all, newest first. */
  readonly list: (taskId?: string) => Promise<readonly Version[]>;
  /** Moves the versions that a closed page left in the local store. */
  readonly moveLeftovers: () => Promise<void>;
}

export function openVersionStore(
  local: LocalStore,
  database: () => Promise<Database>,
  emit: (change: WorkspaceChange) => void,
): VersionStore {
  const readLocal = (key: string): Version | null => local.read(key, (text) => parseChecked(text, isVersion));

  const move = async (key: string): Promise<void> => {
    const version = readLocal(key);
    if (!version) return;
    try {
      await putMakingRoom(await database(), version);
      if (JSON.stringify(readLocal(key)) === JSON.stringify(version)) local.remove(key);
    } catch (error) {
      if (isQuotaError(error)) emit({ kind: 'low-space' });
    }
  };

  const readDatabase = async (taskId?: string): Promise<readonly Version[]> => {
    const range = taskId === undefined ? null : IDBKeyRange.bound([taskId], [taskId, []]);
    return (await (await database()).getAll('versions', range)).filter(isVersion);
  };

  local.watch((key) => {
    if (key.startsWith(KEY_START)) emit({ kind: 'versions', taskId: key.split(' ')[1] ?? '' });
  });

  return {
    keep: (version) => {
      const key = `${KEY_START}${version.task} ${digestOf(version.text)}`;
      local.write(key, JSON.stringify(mergeVersions(readLocal(key), version)));
      emit({ kind: 'versions', taskId: version.task });
      return move(key);
    },
    list: async (taskId) => {
      // Versions move from the local store to the database, so reading in that order misses none.
      const waiting = local
        .keys(taskId === undefined ? KEY_START : `${KEY_START}${taskId} `)
        .flatMap((key) => readLocal(key) ?? []);
      const byText = new Map<string, Version>();
      for (const version of [...(await readDatabase(taskId).catch(() => [])), ...waiting]) {
        const key = `${version.task} ${version.text}`;
        byText.set(key, mergeVersions(byText.get(key), version));
      }
      return [...byText.values()].sort((a, b) => Date.parse(b.savedAt) - Date.parse(a.savedAt));
    },
    moveLeftovers: async () => {
      for (const key of local.keys(KEY_START)) await move(key);
    },
  };
}

/** Drops the last results if the version doesn't fit otherwise. */
async function putMakingRoom(database: Database, version: Version): Promise<void> {
  try {
    await put(database, version);
  } catch (error) {
    if (!isQuotaError(error)) throw error;
    await database.clear('gradings');
    await put(database, version);
  }
}

async function put(database: Database, version: Version): Promise<void> {
  const key: [string, string] = [version.task, digestOf(version.text)];
  const { store, done } = database.transaction('versions', 'readwrite', { durability: 'strict' });
  const written = store.get(key).then((old) => store.put(mergeVersions(isVersion(old) ? old : null, version), key));
  await Promise.all([written, done]);
}

/** Merges two versions of one text. The later one counts, but a score is never forgotten, and a backup adds nothing. */
function mergeVersions(old: Version | null | undefined, added: Version): Version {
  if (!old) return added;
  const isAddedLater = added.reason !== 'backup' && Date.parse(added.savedAt) >= Date.parse(old.savedAt);
  return isAddedLater ? { ...old, ...added } : { ...added, ...old };
}
