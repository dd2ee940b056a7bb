import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { TaskResult } from '../results/model.ts';

export const ENTRY_BYTES_MAX = 1024 * 1024;

/** Stored as gzipped JSON, whose checksum detects damage and incomplete writes. */
interface Entry {
  readonly key: string;
  readonly result: TaskResult;
}

export function cacheFolder(root: string, task: string): string {
  return join(root, '.grade', 'cache', task);
}

/** Shortens a key for a file's name. The entry has the whole key. */
export function nameOfKey(key: string): string {
  return key.slice(0, 16);
}

/** Returns undefined if the entry is missing or damaged. */
export async function readEntry(file: string, key: string): Promise<TaskResult | undefined> {
  try {
    const entry = JSON.parse(gunzipSync(await readFile(file)).toString()) as Entry;
    return entry.key === key ? entry.result : undefined;
  } catch {
    return undefined;
  }
}

/** Stores a result unless it is too large. */
export async function writeEntry(file: string, key: string, result: TaskResult): Promise<void> {
  const bytes = gzipSync(JSON.stringify({ key, result } satisfies Entry));
  if (bytes.length > ENTRY_BYTES_MAX) return;
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, bytes);
}

/** Removes the oldest of the files or folders beside `newest` that have this suffix, so that `count` remain. */
export async function keepNewest(newest: string, suffix: string, count: number): Promise<void> {
  const folder = dirname(newest);
  const others = (await readdir(folder))
    .map((name) => join(folder, name))
    .filter((path) => path !== newest && path.endsWith(suffix));
  const dated = await Promise.all(others.map(async (path) => ({ path, savedAtMs: (await stat(path)).mtimeMs })));
  for (const { path } of dated.sort((a, b) => b.savedAtMs - a.savedAtMs).slice(count - 1))
    await rm(path, { force: true, recursive: true });
}
