import { open, type FileHandle } from 'node:fs/promises';
import { rejectedFileProblem, SAFE_OPEN_FLAGS } from '../../../grading/runner/source/read-untrusted-file.ts';
import { missingFileProblem, decodeSource, tooLargeProblem } from '../../../grading/runner/source/read-source.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import { readZip, ZIP_ENTRIES_MAX, type ZipEntry, type ZipSource } from '../../../base/system/read-zip.ts';
import { SOURCE_BYTES_MAX } from '../../../grading/workbook/source-limit.ts';
import type { ReadProblem, SubmissionTree } from './tree.ts';

/** Deeper names are not listed. */
export const DEPTH_MAX = 20;
/** A zip inside a zip is read into memory. */
const INNER_ZIP_BYTES_MAX = 64 * 1024 ** 2;
const RESUBMIT = 'Ask the student to resubmit it';

/**
 * A tree backed by a zip. Nothing is extracted to disk, and files are read on demand up to a size limit, which defeats
 * path traversal and zip bombs. Throws a user-facing error if the zip can't be read.
 */
export async function zipTree(file: string): Promise<SubmissionTree> {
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
