import { realpath } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import {
  DOWNLOAD_INDEX,
  isForeignFolder,
  loadDownloadIndex,
  type DownloadStamp,
} from '../../../learning/progress/download-layout.ts';
import type { LoadProblem } from '../../../grading/results/model.ts';
import { SOURCE_BYTES_MAX } from '../../../grading/workbook/source-limit.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import type { Attempt } from './attempt.ts';
import { folderTree, DEPTH_MAX, type SubmissionTree } from './submission-tree.ts';
import { holds, type Hold } from '../marking/holds.ts';

export interface ListedFile {
  /** Starts with the attempt's name. A zip is a segment, like a folder. */
  readonly path: string;
  /** The name that the student gave it. */
  readonly name: string;
  readonly source: string | LoadProblem;
  /** Set inside a download of the site. */
  readonly stamp: DownloadStamp | null;
}

const ENTRIES_MAX = 20_000;
const ZIPS_MAX = 30;
const BYTES_MAX = 256 * 1024 ** 2;
/** The workbook ships a `.json.gz`. */
const OTHER_ARCHIVE = /\.(?:rar|7z|tar|tgz|bz2|xz|zst)$|(?<!\.json)\.gz$/i;

type Listing = AsyncGenerator<ListedFile | Hold, undefined, undefined>;

/** Yields every file of an upload, also those in zips, and a hold for each part that can't be searched. */
export async function* listFiles(attempt: Attempt): Listing {
  const used = { entries: 0, zips: 0, bytes: 0 };
  // One hold is enough for a zip whose files are all encrypted.
  let hasUnreadableFile = false;

  async function* visit(tree: SubmissionTree, inTree: readonly string[], entry: Omit<ListedFile, 'source'>): Listing {
    const { path, name } = entry;
    if (++used.entries > ENTRIES_MAX) throw new RangeError(`${ENTRIES_MAX} files and folders`);
    const names = await tree.names(inTree);
    if (names) return yield* visitFolder(tree, inTree, names, entry);
    if (OTHER_ARCHIVE.test(name)) return yield holds.unopenedArchive(path);
    const [size, isZip] = [await tree.sizeOf(inTree), /\.zip$/i.test(name)];
    if (size === null) return yield holds.unreadableUpload(`${path} can't be opened: check its name and permissions.`);
    used.bytes += size <= SOURCE_BYTES_MAX ? size : 0;
    if (used.bytes > BYTES_MAX) throw new RangeError('256 MiB of files');
    if (!isZip) {
      const source = await tree.read(inTree, path);
      if (typeof source === 'string' || !source.mayHideCode) return yield { ...entry, source };
      if (!hasUnreadableFile) yield holds.unreadableUpload(source.message);
      hasUnreadableFile = true;
      return;
    }
    if (++used.zips > ZIPS_MAX) throw new RangeError(`${ZIPS_MAX} zips`);
    const zip = await tree.openZip(inTree).catch(messageOf);
    if (typeof zip === 'string') return yield holds.unreadableUpload(`${path}: ${zip}`);
    try {
      yield* visitFolder(zip, [], (await zip.names([])) ?? [], { ...entry, stamp: null });
    } finally {
      zip.close();
    }
  }

  async function* visitFolder(
    tree: SubmissionTree,
    inTree: readonly string[],
    names: readonly string[],
    folder: Omit<ListedFile, 'source'>,
  ): Listing {
    if (inTree.length >= DEPTH_MAX - 1) throw new RangeError(`${DEPTH_MAX - 2} levels of folders`);
    const stamp = names.includes(dirname(DOWNLOAD_INDEX)) ? await readStamp(tree, inTree) : folder.stamp;
    const isGrader = folder.name === 'grader' && (await tree.names([...inTree, 'bin']))?.includes('grade.js');
    for (const name of names.toSorted()) {
      // The grader's own thousands of files are all in subfolders.
      if (isToolData(name) || (isGrader && (await tree.names([...inTree, name])))) continue;
      yield* visit(tree, [...inTree, name], { path: `${folder.path}/${name}`, name, stamp });
    }
  }

  try {
    const entry = { path: attempt.name, name: attempt.file ?? basename(attempt.path), stamp: null };
    yield* visit(folderTree(await realpath(dirname(attempt.path))), [basename(attempt.path)], entry);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    yield holds.searchLimit(attempt.name, error.message);
  }
}

/** `.git` and `.grade` hold earlier versions that the student has replaced. macOS adds files that start with `._`. */
function isToolData(name: string): boolean {
  return isForeignFolder(name) || /^\.(?:git$|grade$|_)/.test(name);
}

async function readStamp(tree: SubmissionTree, folder: readonly string[]): Promise<DownloadStamp | null> {
  const path = [...folder, ...DOWNLOAD_INDEX.split('/')];
  const index = (await tree.names(path.slice(0, -1))) && (await tree.read(path, DOWNLOAD_INDEX));
  return typeof index === 'string' ? loadDownloadIndex(index).stamp : null;
}
