import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isRecord } from '../../../harness/kernel/plain.ts';
import type { HistoryEvent } from '../cluster/history.ts';

/** The disk file of one of a task's servers. */
export interface ServerFile {
  /** Relative to the store's folder. */
  readonly name: string;
  readonly bytes: number;
  /** Null if the file can't be read. */
  readonly hash: string | null;
}

export function readServerFiles(folder: string, servers: readonly string[]): readonly ServerFile[] {
  return servers.map((id) => {
    const name = `${id}/${id}.json`;
    try {
      const data = readFileSync(join(folder, name));
      return { name, bytes: data.length, hash: createHash('sha256').update(data).digest('hex') };
    } catch {
      return { name, bytes: 0, hash: null };
    }
  });
}

/** Names the files that differ from what the last session left. Damage can leave a file that still parses. */
export function findChangedFiles(files: readonly ServerFile[], earlier: readonly HistoryEvent[]): readonly string[] {
  const last = earlier.at(-1);
  // A session may end without hashes, as when it is killed.
  const hashes = last && 'hashes' in last && isRecord(last.hashes) ? last.hashes : undefined;
  const wasUsed = earlier.some((event) => 'result' in event);
  return files
    .filter(({ name, hash }) => (hashes ? hashes[name] !== hash : wasUsed && hash === null))
    .map(({ name }) => name);
}

/** Removes the unfinished writes of killed servers. No server confirms anything before it has renamed the draft. */
export function removeDrafts(folder: string, servers: readonly string[]): void {
  for (const serverFolder of servers.map((id) => join(folder, id)).filter((path) => existsSync(path)))
    for (const name of readdirSync(serverFolder))
      if (/^n\d+\.json\.\d+-\d+\.draft$/.test(name)) rmSync(join(serverFolder, name), { force: true, maxRetries: 3 });
}
