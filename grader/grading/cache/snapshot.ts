import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, type Stats } from 'node:fs';
import { relative, resolve, sep } from 'node:path';

/** The state of some inputs of a grading at one moment. */
export interface Snapshot {
  /** The absolute paths of the files that exist. */
  readonly files: readonly string[];
  /** A hash of the values, and of the files' relative paths and contents. It is the same on every machine. */
  readonly key: string;
  /** The change times of the files, which also reveal a file that was edited and then restored. */
  readonly stamp: string;
}

export interface SnapshotRequest {
  /** Absolute, or relative to the root. Missing files are skipped. */
  readonly files: readonly string[];
  readonly values?: readonly unknown[];
  /** Returns further files that a file depends on. They are included, with their own dependencies. */
  readonly follow?: (file: string, text: string) => readonly string[];
}

/** Throws if a file is unreadable. Synchronous, which is several times faster for hundreds of small files. */
export function takeSnapshot(root: string, { files, values = [], follow }: SnapshotRequest): Snapshot {
  const contents = createHash('sha256').update(JSON.stringify(values));
  const stamps = new Map<string, string>();
  // The loop also visits the files that it adds.
  const queue = new Set(files.map((file) => resolve(root, file)));
  for (const file of queue) {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (!stats) continue;
    // Reading a pipe or a device might never end.
    const bytes = stats.isFile() ? readFileSync(file) : undefined;
    contents.update(JSON.stringify([relative(root, file).replaceAll('\\', '/'), bytes?.length])).update(bytes ?? '');
    stamps.set(file, stampOf(stats));
    for (const dependency of follow?.(file, bytes?.toString() ?? '') ?? []) queue.add(dependency);
  }
  return { files: [...stamps.keys()], key: contents.digest('hex'), stamp: [...stamps.values()].join() };
}

/** Whether no file of the snapshot has been written or removed since. It reads no contents. */
export function isUnchanged({ files, stamp }: Snapshot): boolean {
  return files.map((file) => stampOf(statSync(file, { throwIfNoEntry: false }))).join() === stamp;
}

/**
 * Returns the files in a folder, down to `depth` levels and without hidden ones, in a fixed order. A glob per folder
 * would take longer than reading the files.
 */
export function listFiles(folder: string, depth: number = Infinity): readonly string[] {
  if (depth === 0 || !statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.'))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = folder + sep + entry.name;
      return entry.isDirectory() ? listFiles(path, depth - 1) : path;
    });
}

function stampOf(stats: Stats | undefined): string {
  return JSON.stringify([stats?.ino, stats?.size, stats?.mtimeMs, stats?.ctimeMs]);
}
