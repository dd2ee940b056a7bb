import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { retryWhileLocked } from '../../base/system/platform.ts';
import { replaceFile } from '../../base/system/replace-file.ts';
import { formatTaskRecords, parseTaskRecords, type ByTask } from './task-records.ts';

const STALE_LOCK_MS = 10_000;

/** A small JSON document in `.grade/` with an entry for each task. */
export interface TaskStore<T> {
  /** Returns no entries if the file is missing or damaged. */
  readonly read: () => Promise<ByTask<T>>;
  /** Whether the file exists but is damaged. */
  readonly isDamaged: () => Promise<boolean>;
  /**
   * Reads, changes and replaces the file under a lock, so that concurrent graders lose no updates. If the file was
   * damaged, returns the path of its backup; otherwise null.
   */
  readonly update: (change: (entries: ByTask<T>) => ByTask<T>) => Promise<string | null>;
}

export function openTaskStore<T>(file: string, isEntry: (value: unknown) => value is T): TaskStore<T> {
  return openStoreWithLoader(file, (text) => parseTaskRecords(text, isEntry));
}

/** `parse` returns null if the text is damaged. */
export function openStoreWithLoader<T>(file: string, parse: (text: string) => ByTask<T> | null): TaskStore<T> {
  return {
    read: async () => parse(await readFile(file, 'utf8').catch(() => '')) ?? {},
    isDamaged: async () => {
      const text = await readFile(file, 'utf8').catch(() => null);
      return text !== null && parse(text) === null;
    },
    update: (change) =>
      withLock(file, async () => {
        await removeDrafts(file);
        const { entries, backupPath } = await readOrBackUp(file, parse);
        await replaceFile(file, formatTaskRecords(change(entries)));
        return backupPath;
      }),
  };
}

async function withLock<T>(file: string, work: () => Promise<T>): Promise<T> {
  const { default: lockfile } = await import('proper-lockfile');
  await mkdir(dirname(file), { recursive: true });
  const release = await lockfile.lock(file, {
    realpath: false,
    stale: STALE_LOCK_MS,
    retries: { retries: 60, minTimeout: 20, maxTimeout: 300, randomize: true },
  });
  try {
    return await work();
  } finally {
    await release();
  }
}

/** Removes temporary files left by killed graders. The caller must hold the lock. */
async function removeDrafts(file: string): Promise<void> {
  const drafts = (await readdir(dirname(file))).filter(
    (name) => name.startsWith(`${basename(file)}.`) && name.endsWith('.draft'),
  );
  await Promise.all(drafts.map((name) => rm(join(dirname(file), name), { force: true })));
}

/** Reads the entries. A damaged file is renamed so that the user can repair it. */
async function readOrBackUp<T>(
  file: string,
  parse: (text: string) => ByTask<T> | null,
): Promise<{ readonly entries: ByTask<T>; readonly backupPath: string | null }> {
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  });
  if (text === null) return { entries: {}, backupPath: null };
  const entries = parse(text);
  if (entries) return { entries, backupPath: null };
  const backupPath = unusedBackupPath(file);
  await retryWhileLocked(file, () => rename(file, backupPath));
  return { entries: {}, backupPath };
}

function unusedBackupPath(file: string): string {
  let name = `${file}.bak`;
  for (let number = 2; existsSync(name); number += 1) name = `${file}.bak${number}`;
  return name;
}

/** A failure to write a file in `.grade/`. */
export interface SaveFailure {
  /** The message for the user. */
  readonly sentence: string;
  /** A full disk is treated as an error, whereas a read-only workbook may be deliberate. */
  readonly isDiskFull: boolean;
}

export function toSaveFailure(consequence: string, file: string, error: unknown): SaveFailure {
  const { code, message } = error as NodeJS.ErrnoException;
  const isDiskFull = code === 'ENOSPC' || code === 'EDQUOT';
  const why = isDiskFull
    ? 'the disk is full. Earlier data is intact. Free some space and run the command again.'
    : `${file} can't be written (${code ?? message}).`;
  return { sentence: `${consequence}: ${why}`, isDiskFull };
}

/**
 * Changes a store of `contents`, such as `review schedule`. Returns a warning if its file was damaged or could not be
 * written, and otherwise null.
 */
export async function updateOrWarn<T>(
  file: string,
  isEntry: (value: unknown) => value is T,
  change: (entries: ByTask<T>) => ByTask<T>,
  contents: string,
  consequence = `The ${contents} was not saved`,
): Promise<string | null> {
  try {
    const backup = await openTaskStore(file, isEntry).update(change);
    return backup && `${file} could not be read. It was moved to ${backup}, and a new ${contents} was started.`;
  } catch (error) {
    return toSaveFailure(consequence, file, error).sentence;
  }
}
