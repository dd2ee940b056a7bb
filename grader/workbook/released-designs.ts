import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { replaceFile } from '../support/replace-file.ts';
import { archiveKey } from './archive.ts';

/** The text of every released solution: a JSON object from a file's path to its distinct versions, newest first. */
export const RELEASED_DESIGNS_PATH = 'solutions/released.json.gz';

type ReleasedDesigns = Readonly<Record<string, readonly string[]>>;

const cache = new Map<string, Promise<ReleasedDesigns>>();

/** Returns the released versions of a solution file, newest first. A course's own solution has none. */
export async function releasedVersionsOf(root: string, file: string): Promise<readonly string[]> {
  return (await loadReleasedDesigns(root))[archiveKey(root, file)] ?? [];
}

/** Returns the path and the versions of each released solution in a folder, which is relative to the workbook. */
export async function releasedDesignsIn(root: string, folder: string): Promise<readonly [string, readonly string[]][]> {
  return Object.entries(await loadReleasedDesigns(root)).filter(([path]) => path.startsWith(`${folder}/`));
}

function loadReleasedDesigns(root: string): Promise<ReleasedDesigns> {
  const designs = cache.get(root) ?? readReleasedDesigns(root);
  cache.set(root, designs);
  return designs;
}

/** Adds a release's solutions, given by path, as the newest versions. Returns how many were not stored yet. */
export async function storeReleasedDesigns(root: string, designs: ReadonlyMap<string, string>): Promise<number> {
  const stored = { ...(await readReleasedDesigns(root)) };
  const added = [...designs].filter(([path, text]) => !stored[path]?.includes(text));
  if (added.length === 0) return 0;
  for (const [path, text] of added) stored[path] = [text, ...(stored[path] ?? [])];
  const sorted = JSON.stringify(stored, Object.keys(stored).sort());
  await replaceFile(join(root, RELEASED_DESIGNS_PATH), gzipSync(sorted, { level: 9 }));
  cache.delete(root);
  return added.length;
}

async function readReleasedDesigns(root: string): Promise<ReleasedDesigns> {
  try {
    return JSON.parse(gunzipSync(await readFile(join(root, RELEASED_DESIGNS_PATH))).toString()) as ReleasedDesigns;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return {};
    throw new Error(`${RELEASED_DESIGNS_PATH} is damaged. Restore it from this version of the workbook.`, { cause });
  }
}
