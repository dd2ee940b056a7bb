import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Plugin } from 'esbuild';
import glob from 'fast-glob';
import { isRecord } from '../../harness/kernel/plain.ts';
import type { CodeChange } from './code-change.ts';
import type { MutantOutcomes } from '../results/mutant-outcome.ts';
import type { Puzzle } from './puzzle.ts';

// A hand-out's archive decides which tasks exist, because unpacking an update removes no folder.

/**
 * The learner edition packs solutions, hidden test suites and the catalogue of common mistakes into this compressed
 * file, so that they aren't read by accident. This module finds and loads them whether they are archived or on disk.
 */
export const ARCHIVE_PATH = 'solutions/sealed';

/** The archive's contents. Files are keyed by workbook-relative path. */
export interface WorkbookArchive {
  /** Solutions, suites and mistakes, compiled. */
  readonly code: Readonly<Record<string, string>>;
  /** The sources of correct solutions, shown once a task is solved. Absent if the course withholds them. */
  readonly designs?: Readonly<Record<string, string>>;
  /** By task id, the file after each step. Absent if the course withholds solutions or walkthroughs. */
  readonly checkpoints?: Readonly<Record<string, readonly string[]>>;
  /** The initial contents of the learner's files. */
  readonly starters: Readonly<Record<string, string>>;
  readonly puzzles: readonly Puzzle[];
  readonly codeChanges: readonly CodeChange[];
  /** By task id. */
  readonly mutantOutcomes: Readonly<Record<string, MutantOutcomes>>;
  /** Set if the course has left the walkthroughs out of the lessons. */
  readonly omitsWalkthroughs?: true;
}

/** The archive of a hand-out that was written. */
export interface PublishedArchive extends WorkbookArchive {
  /**
   * The digests of the files that were distributed alongside the archive, so that a new build can notice edits. Null if
   * only a file's path is known.
   */
  readonly digests: Readonly<Record<string, string | null>>;
}

/** What an archive's file may hold. Up to release 1.4.0, it lists the paths as `open` and has no `digests`. */
export type StoredArchive = Pick<WorkbookArchive, 'code' | 'starters'> &
  Partial<PublishedArchive> & { readonly open?: readonly string[] };

const cache = new Map<string, PublishedArchive>();

export function hasArchive(root: string): boolean {
  return existsSync(join(root, ARCHIVE_PATH));
}

/** Loads and caches the workbook's archive. Returns null if there is none, and throws if it is damaged. */
export function loadArchive(root: string): PublishedArchive | null {
  const cached = cache.get(root);
  if (cached) return cached;
  let packed: Buffer;
  try {
    packed = readFileSync(join(root, ARCHIVE_PATH));
  } catch {
    return null;
  }
  const archive = unpackArchive(packed);
  if (!archive)
    throw new Error(
      `The test archive ${ARCHIVE_PATH} is damaged. Unpack this version of the workbook over this folder again; your files are preserved.`,
    );
  cache.set(root, archive);
  return archive;
}

export function packArchive(archive: StoredArchive): Buffer {
  return deflateRawSync(JSON.stringify(archive), { level: 9 });
}

/** Migrates and validates an archive. Returns null if the data is damaged. */
export function unpackArchive(packed: Buffer): PublishedArchive | null {
  try {
    const { open = [], ...stored } = JSON.parse(inflateRawSync(packed).toString()) as StoredArchive;
    if (!isRecord(stored.code) || !isRecord(stored.starters)) return null;
    const digests = Object.fromEntries(open.map((path) => [path, null]));
    return { puzzles: [], codeChanges: [], mutantOutcomes: {}, digests, ...stored };
  } catch {
    return null;
  }
}

/**
 * Returns the sorted, workbook-relative paths that match a pattern, on disk or in the archive. `*` matches within one
 * path segment, and braces list alternatives.
 */
export function globWorkbook(root: string, pattern: string): readonly string[] {
  const alternatives = glob.generateTasks(pattern).flatMap(({ positive }) => positive);
  const matcher = new RegExp(`^(?:${alternatives.join('|').replaceAll('.', '\\.').replaceAll('*', '[^/]*')})$`);
  const archive = loadArchive(root);
  const archived = Object.keys({ ...archive?.code, ...archive?.designs }).filter((path) => matcher.test(path));
  return [...new Set([...glob.sync(pattern, { cwd: root }), ...archived])].sort();
}

/** Returns a file's compiled code, or undefined if it is not archived. `file` may be absolute. */
export function archivedCode(root: string, file: string): string | undefined {
  return loadArchive(root)?.code[archiveKey(root, file)];
}

/** An esbuild plugin that resolves archived files at their original paths. */
export function archivePlugin(root: string): Plugin {
  return {
    name: 'sealed-files',
    setup: (setup) => {
      if (!loadArchive(root)) return;
      setup.onResolve({ filter: /\.ts$/ }, ({ path, resolveDir }) => {
        const file = resolve(resolveDir, path);
        return archivedCode(root, file) === undefined ? undefined : { path: file, namespace: 'sealed' };
      });
      setup.onLoad({ filter: /.*/, namespace: 'sealed' }, ({ path }) => ({
        contents: archivedCode(root, path) ?? '',
        loader: 'js',
      }));
    },
  };
}

/** A file's key in the archive: its workbook-relative path with forward slashes. */
export function archiveKey(root: string, file: string): string {
  return relative(root, resolve(root, file)).replaceAll('\\', '/');
}
