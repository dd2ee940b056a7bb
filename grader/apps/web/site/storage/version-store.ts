import { digestOf } from '../../../../harness/trace/trace.ts';
import type { Database } from './database.ts';
import { isQuotaError, type LocalStore } from './local-store.ts';
import { isVersion, parseChecked, type Version } from './work.ts';
import type { WorkspaceChange } from './workspace-types.ts';

const KEY_START = 'queued version ';
/**
 * The site's first release queued versions under `version `. That key is never written, because an open tab of that
 * release would report a newer reason as damage.
 */
const READABLE_KEY_STARTS = ['version ', KEY_START];

export interface VersionStore {
  /** Stores the version synchronously in the local store, and then moves it to the database, which has more room. */
  readonly keep: (version: Version) => Promise<void>;
  /** Resolves when the versions kept so far are in the database, or could not be moved there. */
  readonly settled: () => Promise<unknown>;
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
  const moves = new Set<Promise<void>>();
  const localKeys = (taskId?: string): readonly string[] =>
    READABLE_KEY_STARTS.flatMap((start) => local.keys(taskId === undefined ? start : `${start}${taskId} `));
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

  const readDatabase = async (taskId?: string): Promise<readonly Version[]> =>
    (await (await database()).getAll('versions', taskId === undefined ? null : rangeOf(taskId))).filter(isVersion);

  local.watch((key) => {
    const start = READABLE_KEY_STARTS.find((one) => key.startsWith(one));
    if (start !== undefined) emit({ kind: 'versions', taskId: key.slice(start.length).split(' ')[0] ?? '' });
  });

  return {
    keep: (version) => {
      // Periodic versions share a key, so that they can't fill the local store while the database is unavailable.
      const key = `${KEY_START}${version.task} ${version.reason === 'periodic' ? 'periodic' : digestOf(version.text)}`;
      const queued = readLocal(key);
      local.write(key, JSON.stringify(mergeVersions(queued?.text === version.text ? queued : null, version)));
      emit({ kind: 'versions', taskId: version.task });
      const moved: Promise<void> = move(key).finally(() => moves.delete(moved));
      moves.add(moved);
      return moved;
    },
    settled: () => Promise.all(moves),
    list: async (taskId) => {
      // Versions move from the local store to the database, so reading in that order misses none.
      const queued = localKeys(taskId).flatMap((key) => readLocal(key) ?? []);
      const byText = new Map<string, Version>();
      for (const version of [...(await readDatabase(taskId).catch(() => [])), ...queued]) {
        const key = `${version.task} ${version.text}`;
        byText.set(key, mergeVersions(byText.get(key), version));
      }
      return [...byText.values()].sort((a, b) => Date.parse(b.savedAt) - Date.parse(a.savedAt));
    },
    moveLeftovers: async () => {
      for (const key of localKeys()) await move(key);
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

/** Also deletes the task's expired versions. */
async function put(database: Database, version: Version): Promise<void> {
  const { store, done } = database.transaction('versions', 'readwrite', { durability: 'strict' });
  const write = async (): Promise<void> => {
    const old = await store.get(keyOf(version));
    await store.put(mergeVersions(isVersion(old) ? old : null, version), keyOf(version));
    if (version.reason !== 'periodic') return;
    const all = (await store.getAll(rangeOf(version.task))).filter(isVersion);
    for (const expired of expiredVersions(all, Date.now())) await store.delete(keyOf(expired));
  };
  await Promise.all([write(), done]);
}

function keyOf({ task, text }: Version): [string, string] {
  return [task, digestOf(text)];
}

function rangeOf(taskId: string): IDBKeyRange {
  return IDBKeyRange.bound([taskId], [taskId, []]);
}

const HOUR_MS = 3_600_000;

/** Of a task's periodic versions, the last one is kept from each of the most recent intervals that have one. */
const RETENTION = [
  { intervalMs: 1, count: 10 },
  { intervalMs: HOUR_MS, count: 5 },
  { intervalMs: 24 * HOUR_MS, count: 10 },
] as const;

/**
 * A reason never replaces one of a higher rank. So a text that was kept for good can't become one that expires, and a
 * graded text keeps the time of its grading.
 */
const RANKS: Readonly<Record<Version['reason'], number>> = {
  periodic: 0,
  backup: 1,
  recovered: 1,
  reset: 2,
  restore: 2,
  import: 2,
  conflict: 2,
  deletion: 2,
  graded: 3,
};

/** Merges two versions of one text. The higher rank counts, and then the later time. A score is never forgotten. */
export function mergeVersions(old: Version | null | undefined, added: Version): Version {
  if (!old) return added;
  const isLater = added.reason !== 'backup' && Date.parse(added.savedAt) >= Date.parse(old.savedAt);
  const lead = RANKS[added.reason] - RANKS[old.reason];
  return lead > 0 || (lead === 0 && isLater) ? { ...old, ...added } : { ...added, ...old };
}

/** Returns the versions of one task that can be deleted. Only periodic ones expire. */
export function expiredVersions(versions: readonly Version[], nowMs: number): readonly Version[] {
  // After the clock was set back, versions from the future must not displace the new ones.
  const ageOf = ({ savedAt }: Version): number => Math.abs(nowMs - Date.parse(savedAt));
  const periodic = versions.filter(({ reason }) => reason === 'periodic').sort((a, b) => ageOf(a) - ageOf(b));
  const kept = RETENTION.flatMap(({ intervalMs, count }) => {
    const intervals = periodic.map(({ savedAt }) => Math.floor(Date.parse(savedAt) / intervalMs));
    return periodic.filter((_, i) => intervals[i] !== intervals[i - 1]).slice(0, count);
  });
  return periodic.filter((version) => !kept.includes(version));
}
