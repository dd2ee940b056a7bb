import { mkdir, readFile, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isOccupied } from '../../../../teaching/handout/destination.ts';
import { digestOfFile } from '../../../../teaching/handout/edition.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { buildSite } from './build-site.ts';
import { NOT_FOUND_PAGE } from './site-paths.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

/**
 * Lists the generated files, one per line, each with a tab and its digest. It marks a folder as a site, and keeps an
 * update from removing other files.
 */
const FILE_LIST = '.site-files';

interface ListedFile {
  readonly path: string;
  /** Undefined if unknown. The file then counts as unedited. */
  readonly digest: string | undefined;
}

export type SiteOutcome =
  | { readonly kind: 'written'; readonly files: number }
  | { readonly kind: 'has-work'; readonly edited: readonly string[] };

/**
 * Writes the site into a new or empty folder, or updates an earlier site and keeps the files that others added to it.
 * Changes nothing if it would replace or remove somebody's work. Throws a `UsageError` for any other folder.
 */
export async function writeSite(source: SiteSource, folder: string): Promise<SiteOutcome> {
  const previous = await readFileList(folder);
  if (previous === null && (await isOccupied(folder)))
    throw new UsageError(
      `Nothing was written, because ${folder} has something else in it. Choose a new or empty folder, or an earlier site.`,
    );
  return replaceSite(folder, previous ?? [], await buildSite(source));
}

async function replaceSite(folder: string, previous: readonly ListedFile[], built: SiteFiles): Promise<SiteOutcome> {
  const listed = Object.entries(built).map(([path, contents]) => ({ path, digest: digestOfFile(contents) }));
  const foreign = await findForeignFiles(folder, [...previous, ...listed]);
  const edited = foreign.filter((path) => path !== NOT_FOUND_PAGE);
  if (edited.length > 0) return { kind: 'has-work', edited };
  const isGenerated = ({ path }: ListedFile): boolean => !foreign.includes(path);
  const current = listed.filter(isGenerated);
  const write = async (path: string, contents: string | Uint8Array): Promise<void> => {
    try {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), contents);
    } catch (error) {
      const reason = (error as Error).message;
      throw new UsageError(`Could not write the site to ${folder} (${reason}). Fix that, or choose another folder.`);
    }
  };
  // After an interruption, the list still covers every file that is there.
  await write(FILE_LIST, formatFileList([...current, ...previous.filter(isGenerated)]));
  for (const { path } of current) await write(path, built[path] ?? '');
  for (const { path } of previous) if (!(path in built)) await removeWithEmptyFolders(folder, path);
  await write(FILE_LIST, formatFileList(current));
  return { kind: 'written', files: current.length };
}

/** Returns the listed paths whose files have none of their digests. */
async function findForeignFiles(folder: string, listed: readonly ListedFile[]): Promise<readonly string[]> {
  const foreign: string[] = [];
  for (const [path, versions] of Map.groupBy(listed, (file) => file.path)) {
    const bytes = await readFile(join(folder, path)).catch(() => null);
    const actual = bytes && digestOfFile(bytes);
    if (bytes && !versions.some(({ digest = actual }) => digest === actual)) foreign.push(path);
  }
  return foreign.sort();
}

function formatFileList(files: readonly ListedFile[]): string {
  const lines = files.map(({ path, digest }) => (digest === undefined ? `${path}\n` : `${path}\t${digest}\n`));
  return lines.sort().join('');
}

/**
 * Returns null if the folder is not a site. Ignores lines that point outside the folder or into `.git`. Up to release
 * 1.4.0, the lines have no digests.
 */
async function readFileList(folder: string): Promise<readonly ListedFile[] | null> {
  const text = await readFile(join(folder, FILE_LIST), 'utf8').catch(() => null);
  if (text === null) return null;
  return text.split(/\r?\n/).flatMap((line) => {
    const [path = '', digest] = line.split('\t');
    return path.split(/[/\\]/).every((name) => /^[^.]/.test(name)) ? [{ path, digest }] : [];
  });
}

async function removeWithEmptyFolders(folder: string, path: string): Promise<void> {
  await rm(join(folder, path), { force: true });
  for (let parent = dirname(path); parent !== '.'; parent = dirname(parent))
    await rmdir(join(folder, parent)).catch(() => undefined);
}
