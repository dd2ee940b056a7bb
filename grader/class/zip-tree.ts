import { open } from 'node:fs/promises';
import { fromFdPromise, type Entry, type ZipFile } from 'yauzl';
import type { LoadProblem } from '../results/model.ts';
import { refused, WARILY } from '../runner/copy-in.ts';
import { missing, SOURCE_BYTES_MAX, sourceIn, tooLarge } from '../runner/read-source.ts';
import type { Tree } from './tree.ts';

/** A workbook with its packages installed has some thousands. */
const ENTRIES_MAX = 100_000;
/** Some folders around it, `tasks`, a task's folder and its file; deeper names are not listed. */
const DEPTH_MAX = 8;
const LINK = 0o12;
const STORED = 0;
const DEFLATED = 8;

/**
 * A submission that was handed in as a zip. Nothing is unpacked: its list of contents is read, and of its files those that
 * are graded, into memory and up to their greatest size. So no path in it can lead anywhere, and no bomb goes off.
 * Throws an error with a sentence where the zip can't be read.
 */
export async function zipTree(file: string): Promise<Tree> {
  const handle = await open(file, WARILY).catch(() => null);
  if (!handle) throw new Error('The zip can’t be read: it is a link, or you lack read permission.');
  try {
    const zip = await fromFdPromise(handle.fd, { autoClose: false });
    return treeOf(zip, await entriesOf(zip), () => void handle.close());
  } catch (error) {
    await handle.close();
    const why = error instanceof Error ? error.message : String(error);
    throw new Error(
      `The zip can’t be read: ${/^End of central directory/.test(why) ? 'it is truncated or not a zip. Ask the student to resubmit it' : why}.`,
    );
  }
}

/** By path; yauzl refuses paths that lead out of the zip. */
async function entriesOf(zip: ZipFile): Promise<ReadonlyMap<string, readonly Entry[]>> {
  if (zip.entryCount > ENTRIES_MAX) throw new Error(`it has more than ${ENTRIES_MAX} entries`);
  const entries = new Map<string, Entry[]>();
  for await (const entry of zip.eachEntry()) {
    if (partsOf(entry.fileName).length <= DEPTH_MAX && ![STORED, DEFLATED].includes(entry.compressionMethod))
      throw new Error('it uses an unsupported compression method, such as LZMA. Repack it as a standard zip');
    const same = entries.get(keyOf(entry.fileName));
    if (same) same.push(entry);
    else entries.set(keyOf(entry.fileName), [entry]);
  }
  return entries;
}

/** On some systems, names that differ in case only are one file: the zip doesn't say which of them the sender had. */
function keyOf(path: string): string {
  return path.toLowerCase();
}

function treeOf(zip: ZipFile, entries: ReadonlyMap<string, readonly Entry[]>, close: () => void): Tree {
  const folders = foldersOf([...entries.values()].flat().map(({ fileName }) => fileName));
  return {
    names: async (path) =>
      Promise.resolve([...(folders.get(path.join('/')) ?? [])]).then((names) => (names.length > 0 ? names : null)),
    read: async (path, shown) => {
      const [entry, another] = entries.get(keyOf(path.join('/'))) ?? [];
      if (!entry) return missing(shown, 'does not exist');
      if (another) return refused(shown, 'is in the zip more than once');
      if (entry.fileName !== path.join('/'))
        return missing(shown, 'has a different name: file names are case-sensitive');
      return readEntry(zip, entry, shown);
    },
    close,
  };
}

async function readEntry(zip: ZipFile, entry: Entry, shown: string): Promise<string | LoadProblem> {
  if (entry.externalFileAttributes >>> 28 === LINK) return refused(shown, 'is a symbolic link');
  if (entry.isEncrypted()) return refused(shown, 'is encrypted');
  if (entry.uncompressedSize > SOURCE_BYTES_MAX) return tooLarge(shown);
  try {
    const chunks: Buffer[] = [];
    // yauzl ends a file that grows beyond the size that is said of it.
    for await (const chunk of await zip.openReadStreamPromise(entry)) chunks.push(chunk as Buffer);
    return sourceIn(Buffer.concat(chunks), shown);
  } catch {
    return refused(shown, 'is damaged in the zip');
  }
}

/** Names in each folder, also in those that have no entry of their own. */
function foldersOf(paths: readonly string[]): ReadonlyMap<string, ReadonlySet<string>> {
  const folders = new Map<string, Set<string>>();
  for (const path of paths) {
    const parts = partsOf(path).slice(0, DEPTH_MAX);
    for (let depth = 0; depth < parts.length; depth++) {
      const folder = parts.slice(0, depth).join('/');
      const names = folders.get(folder) ?? new Set();
      names.add(parts[depth] ?? '');
      folders.set(folder, names);
    }
  }
  return folders;
}

function partsOf(path: string): readonly string[] {
  return path.split('/').filter((part) => part !== '');
}
