import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { TaskResult } from '../results/model.ts';

/** Enough to undo an edit or try other seeds without losing a result. */
export const ENTRIES_PER_TASK_MAX = 4;
export const ENTRY_BYTES_MAX = 1024 * 1024;

/** Stored as gzipped JSON, whose checksum detects damage and incomplete writes. */
interface Entry {
  readonly key: string;
  readonly result: TaskResult;
}

/** Returns undefined if the entry is missing or damaged. */
export async function readEntry(root: string, task: string, key: string): Promise<TaskResult | undefined> {
  try {
    const entry = JSON.parse(gunzipSync(await readFile(entryFile(root, task, key))).toString()) as Entry;
    return entry.key === key ? entry.result : undefined;
  } catch {
    return undefined;
  }
}

/** Stores a result unless it is too large, and removes the task's oldest entries. */
export async function writeEntry(root: string, key: string, result: TaskResult): Promise<void> {
  const bytes = gzipSync(JSON.stringify({ key, result } satisfies Entry));
  if (bytes.length > ENTRY_BYTES_MAX) return;
  const file = entryFile(root, result.task, key);
  const folder = dirname(file);
  await mkdir(folder, { recursive: true });
  await writeFile(file, bytes);
  const others = (await readdir(folder))
    .map((name) => join(folder, name))
    .filter((path) => path !== file && path.endsWith('.json.gz'));
  const dated = await Promise.all(others.map(async (path) => ({ path, savedAtMs: (await stat(path)).mtimeMs })));
  for (const { path } of dated.sort((a, b) => b.savedAtMs - a.savedAtMs).slice(ENTRIES_PER_TASK_MAX - 1))
    await rm(path, { force: true });
}

function entryFile(root: string, task: string, key: string): string {
  return join(root, '.grade', 'cache', task, `${key.slice(0, 16)}.json.gz`);
}
