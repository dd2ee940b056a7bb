import { lstat, readdir, open, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { readZip, ZIP_ENTRIES_MAX, type ZipEntry, type ZipSource } from '../../../base/system/read-zip.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import type { LoadProblem } from '../../../grading/results/model.ts';
import { missingFileProblem, decodeSource, tooLargeProblem } from '../../../grading/runner/source/read-source.ts';
import {
  readUntrustedFile,
  rejectedFileProblem,
  SAFE_OPEN_FLAGS,
} from '../../../grading/runner/source/read-untrusted-file.ts';
import { SOURCE_BYTES_MAX } from '../../../grading/workbook/source-limit.ts';

export type ReadProblem = LoadProblem & {
  /** The file is damaged or encrypted, so it may be any task's code, whatever its name. */
  readonly mayHideCode?: true;
};

/** Read-only access to the untrusted files of a submission, whether it is a folder, a zip or a single file. */
export interface SubmissionTree {
  /** Lists a folder. Returns null if the path is missing, a link or not a folder. */
  readonly names: (path: readonly string[]) => Promise<readonly string[] | null>;
  /** Returns a file's text, or the reason for refusing it. `displayPath` names the file in messages. */
  readonly read: (path: readonly string[], displayPath: string) => Promise<string | ReadProblem>;
  /** A file's size in bytes. Returns null for a folder, or if the path can't be opened. */
  readonly sizeOf: (path: readonly string[]) => Promise<number | null>;
  /** Opens a file as a zip. Throws a user-facing error if it can't be read. */
  readonly openZip: (path: readonly string[]) => Promise<SubmissionTree>;
  readonly close: () => void;
}

/** Gives read-only access to a submitted folder. Listing never follows a symbolic link in any path segment. */
export function folderTree(root: string): SubmissionTree {
  return {
    names: async (path) => {
      for (let depth = 0; depth <= path.length; depth++) {
        const found = await lstat(join(root, ...path.slice(0, depth))).catch(() => null);
        if (!found?.isDirectory()) return null;
      }
      return readdir(join(root, ...path)).catch(() => null);
    },
    read: (path, displayPath) => readUntrustedFile(join(root, ...path), displayPath),
    sizeOf: async (path) => {
      const found = await lstat(join(root, ...path)).catch(() => null);
      return found && !found.isDirectory() ? found.size : null;
    },
    openZip: (path) => zipTree(join(root, ...path)),
    close: () => undefined,
  };
}

/** Deeper names are not listed. */
export const DEPTH_MAX = 20;
/** A zip inside a zip is read into memory. */
const INNER_ZIP_BYTES_MAX = 64 * 1024 ** 2;
const RESUBMIT = 'Ask the student to resubmit it';

/**
 * A tree backed by a zip. Nothing is extracted to disk, and files are read on demand up to a size limit, which defeats
 * path traversal and zip bombs. Throws a user-facing error if the zip can't be read.
 */
async function zipTree(file: string): Promise<SubmissionTree> {
  const handle = await open(file, SAFE_OPEN_FLAGS).catch(() => null);
  if (!handle) throw new Error("The zip can't be read: it is a link, or you lack read permission.");
  try {
    return treeOf(
      await entriesOf(await fileSource(handle), ZIP_ENTRIES_MAX),
      ZIP_ENTRIES_MAX,
      () => void handle.close(),
    );
  } catch (error) {
    await handle.close();
    throw unreadableZipError(error);
  }
}

async function fileSource(handle: FileHandle): Promise<ZipSource> {
  return {
    size: (await handle.stat()).size,
    read: async (offset, length) => {
      const { buffer, bytesRead } = await handle.read(new Uint8Array(length), 0, length, offset);
      return buffer.subarray(0, bytesRead);
    },
  };
}

async function innerZipTree([entry, another]: readonly ZipEntry[], entriesMax: number): Promise<SubmissionTree> {
  try {
    if (!entry || another) throw new Error('it is in the outer zip more than once');
    if (entry.size > INNER_ZIP_BYTES_MAX) throw new Error('it is inside a zip, and larger than 64 MiB');
    const bytes = await entry.read();
    if (!bytes) throw new Error(`it is ${entry.isEncrypted ? 'encrypted' : 'damaged'} in the outer zip`);
    const source: ZipSource = {
      size: bytes.length,
      read: (offset, length) => Promise.resolve(bytes.slice(offset, offset + length)),
    };
    return treeOf(await entriesOf(source, entriesMax), entriesMax, () => undefined);
  } catch (error) {
    throw unreadableZipError(error);
  }
}

function unreadableZipError(cause: unknown): Error {
  return new Error(`The zip can't be read: ${messageOf(cause)}.`);
}

/** Groups the entries by path. Throws if the whole zip must be refused. */
async function entriesOf(source: ZipSource, entriesMax: number): Promise<ReadonlyMap<string, readonly ZipEntry[]>> {
  const listed = await readZip(source, entriesMax);
  if (listed === 'damaged') throw new Error(`it is truncated or not a zip. ${RESUBMIT}`);
  if (listed === 'too-many-entries')
    throw new Error(`it has more than ${ZIP_ENTRIES_MAX} entries, or their list exceeds 32 MiB`);
  const entries = new Map<string, ZipEntry[]>();
  for (const entry of listed) {
    const { path } = entry;
    if (/^(?:[a-z]:|\/)/i.test(path)) throw new Error(`absolute path: ${path}`);
    if (pathSegments(path).includes('..')) throw new Error(`invalid relative path: ${path}`);
    if (!entry.hasSupportedMethod)
      throw new Error('it uses an unsupported compression method, such as LZMA. Repack it as a standard zip');
    const same = entries.get(keyOf(path));
    if (same) same.push(entry);
    else entries.set(keyOf(path), [entry]);
  }
  return entries;
}

/** Paths that differ only in case count as duplicates, because some file systems treat them as one file. */
function keyOf(path: string): string {
  return path.toLowerCase();
}

/** `entriesMax` is shared with the zips inside, because nested zips are open at the same time. */
function treeOf(
  entries: ReadonlyMap<string, readonly ZipEntry[]>,
  entriesMax: number,
  close: () => void,
): SubmissionTree {
  const paths = [...entries.values()].flat().map(({ path }) => path);
  const folders = foldersOf(paths);
  const entriesAt = (path: readonly string[]): readonly ZipEntry[] => entries.get(keyOf(path.join('/'))) ?? [];
  return {
    names: async (path) => {
      const names = folders.get(path.join('/'));
      return Promise.resolve(names ? [...names] : null);
    },
    read: async (path, displayPath) => {
      const [entry, another] = entriesAt(path);
      if (!entry) return missingFileProblem(displayPath, 'does not exist');
      if (another) return rejectedFileProblem(displayPath, 'is in the zip more than once');
      if (entry.path !== path.join('/'))
        return missingFileProblem(displayPath, 'has a different name: file names are case-sensitive');
      return readEntry(entry, displayPath);
    },
    sizeOf: async (path) => Promise.resolve(entriesAt(path)[0]?.size ?? null),
    openZip: (path) => innerZipTree(entriesAt(path), entriesMax - paths.length),
    close,
  };
}

async function readEntry(entry: ZipEntry, displayPath: string): Promise<string | ReadProblem> {
  if (entry.isLink) return rejectedFileProblem(displayPath, 'is a symbolic link');
  if (entry.isEncrypted) return { ...rejectedFileProblem(displayPath, 'is encrypted'), mayHideCode: true };
  if (entry.size > SOURCE_BYTES_MAX) return tooLargeProblem(displayPath);
  const bytes = await entry.read();
  if (!bytes) return { ...rejectedFileProblem(displayPath, 'is damaged in the zip'), mayHideCode: true };
  return decodeSource(Buffer.from(bytes), displayPath);
}

/** Maps each folder to its children, including folders that have no entry of their own. */
function foldersOf(paths: readonly string[]): ReadonlyMap<string, ReadonlySet<string>> {
  const folders = new Map<string, Set<string>>();
  for (const path of paths) {
    const parts = pathSegments(path).slice(0, DEPTH_MAX);
    if (path.endsWith('/') && !folders.has(parts.join('/'))) folders.set(parts.join('/'), new Set());
    for (let depth = 0; depth < parts.length; depth++) {
      const folder = parts.slice(0, depth).join('/');
      folders.getOrInsertComputed(folder, () => new Set()).add(parts[depth] ?? '');
    }
  }
  return folders;
}

function pathSegments(path: string): readonly string[] {
  return path.split('/').filter((part) => part !== '');
}
