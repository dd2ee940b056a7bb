import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { groupBy } from '../support/group-by.ts';
import { archiveKey } from './archive.ts';
import { taskIdOf } from './task-folders.ts';

/**
 * Has one file per task, with the text or the digest of every released solution. Released graders skip these files in a
 * student's clone only if the folder's path ends in `solutions/released`.
 */
export const RELEASED_DESIGNS_FOLDER = 'grader/legacy/solutions/released';
/** A course may still have files where versions 1.0.0 and 1.1.0 stored them. */
const FORMER_FOLDER = 'solutions/released';
/** Version 0.1.0 stored all tasks' texts here, as JSON. A course that added its own solutions still has the file. */
const COMPRESSED_DESIGNS_PATH = 'solutions/released.json.gz';

/** The distinct texts of each solution, newest first, by its path in the workbook. */
type ReleasedDesigns = ReadonlyMap<string, readonly string[]>;

const cache = new Map<string, Promise<ReleasedDesigns>>();

export function releasedDesignsPath(task: string): string {
  return `${RELEASED_DESIGNS_FOLDER}/${task}.yaml`;
}

/** Returns the files that may have a task's released solutions, the older one first. */
export function releasedDesignsPaths(task: string): readonly string[] {
  return [`${FORMER_FOLDER}/${task}.yaml`, releasedDesignsPath(task)];
}

/** Returns the released versions of a solution file, newest first. A course's own solution has none. */
export async function releasedVersionsOf(root: string, file: string): Promise<readonly string[]> {
  const path = archiveKey(root, file);
  return (await releasedDesignsOf(root, taskIdOf(path) ?? '')).get(path) ?? [];
}

export function releasedDesignsOf(root: string, task: string): Promise<ReleasedDesigns> {
  const key = join(root, task);
  const designs = cache.get(key) ?? readReleasedDesigns(root, task);
  cache.set(key, designs);
  return designs;
}

/** Adds a release's solutions, given by path, as the newest versions. Returns how many were not stored yet. */
export async function storeReleasedDesigns(
  root: string,
  release: string,
  designs: ReadonlyMap<string, string>,
  options?: { readonly digestsOnly: boolean },
): Promise<number> {
  const { addReleasedTexts } = await import('./released-texts.ts');
  let added = 0;
  for (const [task, texts] of groupBy(designs, ([path]) => [taskIdOf(path) ?? '']))
    added += await addReleasedTexts(root, releasedDesignsPath(task), release, texts, options);
  cache.clear();
  return added;
}

async function readReleasedDesigns(root: string, task: string): Promise<ReleasedDesigns> {
  // Loaded lazily, because most commands need no YAML parser.
  const { readReleasedTexts, decodeReleasedFile, readCurrentText, storedOrCurrentText, textFromHistory } =
    await import('./released-texts.ts');
  const compressed = decodeReleasedFile(
    root,
    COMPRESSED_DESIGNS_PATH,
    (bytes) => JSON.parse(gunzipSync(bytes).toString()) as Record<string, readonly string[]>,
  );
  const designs = new Map(Object.entries(compressed).filter(([path]) => taskIdOf(path) === task));
  const entries = releasedDesignsPaths(task).flatMap((file) => Object.entries(readReleasedTexts(root, file)));
  for (const [path, versions] of entries) {
    const current = readCurrentText(root, path);
    // A course may have edited or removed the solution without storing it. Without history, that text is left out.
    const texts = versions.flatMap(
      (version) => storedOrCurrentText(version, current) ?? textFromHistory(root, version) ?? [],
    );
    const older = designs.get(path) ?? [];
    designs.set(path, [...texts.filter((text) => !older.includes(text)), ...older]);
  }
  return designs;
}
