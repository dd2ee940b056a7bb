import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isOccupied } from '../../../authoring/publish/destination.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { buildSite } from './build-site.ts';
import { NOT_FOUND_PAGE } from './site-paths.ts';
import type { SiteSource } from './site-source.ts';

/** Lists the generated files, one per line. It marks a folder as a site, and keeps an update from removing other files. */
const FILE_LIST = '.site-files';

/**
 * Writes the site into a new or empty folder, or updates an earlier site and keeps the files that others added to it.
 * Returns the number of files. Throws a `UsageError` for any other folder.
 */
export async function writeSite(source: SiteSource, folder: string): Promise<number> {
  const previous = await readFileList(folder);
  if (previous === null && (await isOccupied(folder)))
    throw new UsageError(
      `Nothing was written, because ${folder} has something else in it. Choose a new or empty folder, or an earlier site.`,
    );
  const hasOwnNotFoundPage = !previous?.includes(NOT_FOUND_PAGE) && existsSync(join(folder, NOT_FOUND_PAGE));
  const files = Object.fromEntries(
    Object.entries(await buildSite(source)).filter(([path]) => path !== NOT_FOUND_PAGE || !hasOwnNotFoundPage),
  );
  const paths = Object.keys(files).sort();
  const obsolete = (previous ?? []).filter((path) => !(path in files));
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
  await write(FILE_LIST, [...paths, ...obsolete, ''].join('\n'));
  for (const [path, contents] of Object.entries(files)) await write(path, contents);
  for (const path of obsolete) await removeWithEmptyFolders(folder, path);
  await write(FILE_LIST, [...paths, ''].join('\n'));
  return paths.length;
}

/** Returns null if the folder is not a site. Ignores lines that point outside the folder or into `.git`. */
async function readFileList(folder: string): Promise<readonly string[] | null> {
  const text = await readFile(join(folder, FILE_LIST), 'utf8').catch(() => null);
  const isGenerated = (path: string): boolean => path.split(/[/\\]/).every((name) => /^[^.]/.test(name));
  return text?.split(/\r?\n/).filter(isGenerated) ?? null;
}

async function removeWithEmptyFolders(folder: string, path: string): Promise<void> {
  await rm(join(folder, path), { force: true });
  for (let parent = dirname(path); parent !== '.'; parent = dirname(parent))
    await rmdir(join(folder, parent)).catch(() => undefined);
}
