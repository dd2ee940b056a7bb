import { chmod, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import glob from 'fast-glob';
import { zipSync } from 'fflate';
import { blobSource, readZip } from '../../base/system/read-zip.ts';
import { writeFileWithParents } from '../../base/system/replace-file.ts';
import { tryStat } from '../../base/system/path-lookup.ts';
import { isExecutable } from './edition.ts';
import { DISPOSABLE_FILES, type EarlierFiles } from './find-losses.ts';

/** A folder or a zip that holds one edition. */
export interface Destination {
  /** Returns null if it has something other than an edition with this archive. */
  readonly read: (archivePath: string) => Promise<EarlierFiles | null>;
  /** Replaces everything in it, except a folder's `.git` and `.github`. The first file is the archive. */
  readonly replace: (files: ReadonlyMap<string, Buffer>) => Promise<void>;
}

/** These belong to the repository that publishes a folder, and not to the edition. */
const REPOSITORY_FOLDERS = ['.git', '.github'];
/** In local time, as zips store it. A fixed time makes equal editions equal files. */
const ZIP_TIME = '2000-01-01T00:00';
const ZIP_ORIGIN_UNIX = 3;

export function destinationAt(path: string): Destination {
  return /\.zip$/i.test(path) && !tryStat(path)?.isDirectory()
    ? { read: (archivePath) => readZipFile(path, archivePath), replace: (files) => replaceZipFile(path, files) }
    : folderAt(path);
}

export function folderAt(path: string): Destination {
  return { read: (archivePath) => readFolder(path, archivePath), replace: (files) => replaceFolder(path, files) };
}

/** A folder that contains only a repository's own folders counts as empty. */
export async function isOccupied(folder: string): Promise<boolean> {
  if (!tryStat(folder)) return false;
  const names = await readdir(folder).catch(() => ['not a folder']);
  return names.some((name) => !REPOSITORY_FOLDERS.includes(name));
}

async function readFolder(folder: string, archivePath: string): Promise<EarlierFiles | null> {
  if (!(await isOccupied(folder))) return new Map();
  if (!tryStat(join(folder, archivePath))?.isFile()) return null;
  const entries = await glob('**', {
    cwd: folder,
    dot: true,
    onlyFiles: false,
    objectMode: true,
    followSymbolicLinks: false,
    ignore: [...REPOSITORY_FOLDERS.flatMap((name) => [name, `${name}/**`]), ...DISPOSABLE_FILES],
  });
  const files = new Map<string, Buffer | null>();
  for (const { path, dirent } of entries)
    if (!dirent.isDirectory()) files.set(path, dirent.isFile() ? await readFile(join(folder, path)) : null);
  return files;
}

/** After an interruption, the folder still has an archive that accounts for its files, so a new build accepts it. */
async function replaceFolder(folder: string, files: ReadonlyMap<string, Buffer>): Promise<void> {
  const [archivePath = ''] = files.keys();
  await mkdir(folder, { recursive: true });
  await removeAllBut(folder, [...REPOSITORY_FOLDERS, archivePath]);
  for (const [path, bytes] of files) {
    const file = join(folder, path);
    if (path === archivePath) await writeFileWithParents(file, bytes);
    else {
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, bytes);
    }
    if (isExecutable(bytes)) await chmod(file, 0o755);
  }
}

async function removeAllBut(root: string, kept: readonly string[], folder = ''): Promise<void> {
  for (const name of await readdir(join(root, folder))) {
    const path = posix.join(folder, name);
    if (kept.some((one) => one.startsWith(`${path}/`))) await removeAllBut(root, kept, path);
    else if (!kept.includes(path)) await rm(join(root, path), { recursive: true, maxRetries: 5 });
  }
}

async function readZipFile(file: string, archivePath: string): Promise<EarlierFiles | null> {
  if (!tryStat(file)) return new Map();
  const entries = await readZip(blobSource(new Blob([await readFile(file)])));
  if (typeof entries === 'string' || !entries.some(({ path }) => path === archivePath)) return null;
  const files = new Map<string, Buffer | null>();
  for (const { path, read } of entries) {
    if (path.endsWith('/') || DISPOSABLE_FILES.some((pattern) => posix.matchesGlob(path, pattern))) continue;
    const bytes = await read();
    // A path that leaves the folder must not be copied anywhere.
    files.set(path, bytes && !path.split('/').includes('..') ? Buffer.from(bytes) : null);
  }
  return files;
}

async function replaceZipFile(file: string, files: ReadonlyMap<string, Buffer>): Promise<void> {
  const entries = [...files].map(([path, bytes]): [string, [Buffer, { attrs: number }]] => [
    path,
    [bytes, { attrs: (isExecutable(bytes) ? 0o100755 : 0o100644) * 2 ** 16 }],
  ]);
  await writeFileWithParents(file, zipSync(Object.fromEntries(entries), { mtime: ZIP_TIME, os: ZIP_ORIGIN_UNIX }));
}
