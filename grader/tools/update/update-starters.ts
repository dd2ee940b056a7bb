import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { loadStarter } from '../../teaching/authoring/starter-of.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { isReleasedStarter, normalizeText, starterDigest } from '../../grading/workbook/released-starters.ts';

/** It is committed, so that every clone recognizes a starter that is outdated, but was never released. */
export const STARTER_DIGESTS_PATH = 'grader/tools/update/starter-digests.json';

/** Returns the digest of each task's starter, as the last update generated it. */
export function readStarterDigests(root: string): Readonly<Record<string, string>> {
  const file = join(root, STARTER_DIGESTS_PATH);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>) : {};
}

/**
 * Replaces each task's file that is missing, a released starter, or the starter of the last update. Any other text may
 * be somebody's work, even if it is committed. Returns a note for each file that is left for that reason.
 */
export async function updateStarters(root: string): Promise<readonly string[]> {
  const { tasks, broken } = await discover(root);
  if (broken[0]) throw new Error(`${broken[0].id} can't be loaded. Run: npx grade dev check ${broken[0].id}`);
  const previous = readStarterDigests(root);
  const digests: Record<string, string> = {};
  const notes: string[] = [];
  for (const task of tasks) {
    const { id, submission } = task;
    const starter = await loadStarter(root, task);
    if (starter === null) throw new Error(`${id} has no reference solution. Write it first.`);
    digests[id] = starterDigest(starter);
    const text = existsSync(submission) ? normalizeText(readFileSync(submission, 'utf8')) : null;
    if (text === starter) continue;
    if (text === null || isReleasedStarter(text) || starterDigest(text) === previous[id])
      writeFileSync(submission, starter);
    else
      notes.push(
        `Left ${relative(root, submission)}, because somebody may have edited it. To overwrite it: npx grade dev starters ${id}`,
      );
  }
  writeFileSync(join(root, STARTER_DIGESTS_PATH), `${JSON.stringify(digests, null, 2)}\n`);
  return notes;
}
