import { open } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { fromBufferPromise, fromFdPromise, type Entry, type ZipFile } from 'yauzl';
import type { LoadProblem } from '../results/model.ts';
import { rejectedFileProblem, SAFE_OPEN_FLAGS } from '../runner/source/read-untrusted-file.ts';
import { missingFileProblem, SOURCE_BYTES_MAX, decodeSource, tooLargeProblem } from '../runner/source/read-source.ts';
import { messageOf } from '../support/message-of.ts';
import type { SubmissionTree } from './tree.ts';

/** Leaves room for a workbook with its node_modules, which has a few thousand entries. */
const ENTRIES_MAX = 100_000;
/** Deeper names are not listed. */
export const DEPTH_MAX = 20;
/** A zip inside a zip is read into memory. */
const INNER_ZIP_BYTES_MAX = 64 * 1024 ** 2;
const RESUBMIT = 'Ask the student to resubmit it';
/** The Unix file type of a symbolic link. */
const SYMLINK_TYPE = 0o12;
const METHOD_STORED = 0;
const METHOD_DEFLATED = 8;

/**
 * A tree backed by a zip. Nothing is extracted to disk, and files are read on demand up to a size limit, which defeats
 * path traversal and zip bombs. Throws a user-facing error if the zip can't be read.
 */
export async function zipTree(file: string, adviceIfTruncated = RESUBMIT): Promise<SubmissionTree> {
  const handle = await open(file, SAFE_OPEN_FLAGS).catch(() => null);
  if (!handle) throw new Error('The zip can’t be read: it is a link, or you lack read permission.');
  try {
    const zip = await fromFdPromise(handle.fd, { autoClose: false });
    return treeOf(zip, await entriesOf(zip), () => void handle.close());
  } catch (error) {
    await handle.close();
    throw unreadableZipError(error, adviceIfTruncated);
  }
}

async function innerZipTree(outer: ZipFile, [entry, another]: readonly Entry[]): Promise<SubmissionTree> {
  try {
    if (!entry || another) throw new Error('it is in the outer zip more than once');
    if (entry.uncompressedSize > INNER_ZIP_BYTES_MAX) throw new Error('it is inside a zip, and larger than 64 MiB');
    const zip = await fromBufferPromise(await buffer(await outer.openReadStreamPromise(entry)));
    return treeOf(zip, await entriesOf(zip), () => undefined);
  } catch (error) {
    throw unreadableZipError(error, RESUBMIT);
  }
}

function unreadableZipError(cause: unknown, adviceIfTruncated: string): Error {
  const why = messageOf(cause);
  return new Error(
    `The zip can’t be read: ${/^End of central directory/.test(why) ? `it is truncated or not a zip. ${adviceIfTruncated}` : why}.`,
  );
}

/** Groups the entries by path. yauzl rejects paths that escape the zip. */
async function entriesOf(zip: ZipFile): Promise<ReadonlyMap<string, readonly Entry[]>> {
  if (zip.entryCount > ENTRIES_MAX) throw new Error(`it has more than ${ENTRIES_MAX} entries`);
  const entries = new Map<string, Entry[]>();
  for await (const entry of zip.eachEntry()) {
    if (![METHOD_STORED, METHOD_DEFLATED].includes(entry.compressionMethod))
      throw new Error('it uses an unsupported compression method, such as LZMA. Repack it as a standard zip');
    const same = entries.get(keyOf(entry.fileName));
    if (same) same.push(entry);
    else entries.set(keyOf(entry.fileName), [entry]);
  }
  return entries;
}

/** Paths that differ only in case count as duplicates, because some file systems treat them as one file. */
function keyOf(path: string): string {
  return path.toLowerCase();
}

function treeOf(zip: ZipFile, entries: ReadonlyMap<string, readonly Entry[]>, close: () => void): SubmissionTree {
  const folders = foldersOf([...entries.values()].flat().map(({ fileName }) => fileName));
  const entriesAt = (path: readonly string[]): readonly Entry[] => entries.get(keyOf(path.join('/'))) ?? [];
  return {
    names: async (path) => {
      const names = folders.get(path.join('/'));
      return Promise.resolve(names ? [...names] : null);
    },
    read: async (path, displayPath) => {
      const [entry, another] = entriesAt(path);
      if (!entry) return missingFileProblem(displayPath, 'does not exist');
      if (another) return rejectedFileProblem(displayPath, 'is in the zip more than once');
      if (entry.fileName !== path.join('/'))
        return missingFileProblem(displayPath, 'has a different name: file names are case-sensitive');
      return readEntry(zip, entry, displayPath);
    },
    sizeOf: async (path) => Promise.resolve(entriesAt(path)[0]?.uncompressedSize ?? null),
    openZip: (path) => innerZipTree(zip, entriesAt(path)),
    close,
  };
}

async function readEntry(zip: ZipFile, entry: Entry, displayPath: string): Promise<string | LoadProblem> {
  if (entry.externalFileAttributes >>> 28 === SYMLINK_TYPE)
    return rejectedFileProblem(displayPath, 'is a symbolic link');
  if (entry.isEncrypted()) return rejectedFileProblem(displayPath, 'is encrypted');
  if (entry.uncompressedSize > SOURCE_BYTES_MAX) return tooLargeProblem(displayPath);
  try {
    // yauzl fails the stream if an entry exceeds its declared size.
    return decodeSource(await buffer(await zip.openReadStreamPromise(entry)), displayPath);
  } catch {
    return rejectedFileProblem(displayPath, 'is damaged in the zip');
  }
}

/** Maps each folder to its children, including folders that have no entry of their own. */
function foldersOf(paths: readonly string[]): ReadonlyMap<string, ReadonlySet<string>> {
  const folders = new Map<string, Set<string>>();
  for (const path of paths) {
    const parts = pathSegments(path).slice(0, DEPTH_MAX);
    if (path.endsWith('/') && !folders.has(parts.join('/'))) folders.set(parts.join('/'), new Set());
    for (let depth = 0; depth < parts.length; depth++) {
      const folder = parts.slice(0, depth).join('/');
      const names = folders.get(folder) ?? new Set();
      names.add(parts[depth] ?? '');
      folders.set(folder, names);
    }
  }
  return folders;
}

function pathSegments(path: string): readonly string[] {
  return path.split('/').filter((part) => part !== '');
}
