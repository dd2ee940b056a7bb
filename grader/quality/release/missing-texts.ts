// A release records only digests, so a released text goes missing when its solution or starter changes.
import type { Task } from '../../results/model.ts';
import { UsageError } from '../../support/usage-error.ts';
import { currentStarterOf, RELEASED_STARTERS_PATH } from '../../testing/released-starters.ts';
import { globWorkbook } from '../../workbook/archive.ts';
import { releasedDesignsPaths } from '../../workbook/released-designs.ts';
import {
  addReleasedTexts,
  readCurrentText,
  readReleasedTexts,
  storedOrCurrentText,
  textFromHistory,
  type ReleasedText,
} from '../../workbook/released-texts.ts';

interface MissingText extends ReleasedText {
  /** The file that has the digest. */
  readonly file: string;
  /** A solution's path, or the id of a starter's task. */
  readonly key: string;
}

/** Throws unless every released solution and starter is current or stored. Needs no Git history. */
export async function requireReleasedTexts(root: string, tasks: readonly Task[]): Promise<void> {
  const missing = await findMissingTexts(root, tasks);
  if (missing.length > 0)
    throw new UsageError(`These released texts are neither current nor stored:
${listTexts(missing)}
To store them from Git's history, run: npm run store-released`);
}

/** Stores the missing texts and returns their number. If Git lacks some, it stores the others and then throws. */
export async function storeMissingTexts(root: string, tasks: readonly Task[]): Promise<number> {
  const missing = await findMissingTexts(root, tasks);
  const notFound: MissingText[] = [];
  for (const version of missing) {
    const text = textFromHistory(root, version);
    if (text === null) notFound.push(version);
    else await addReleasedTexts(root, version.file, version.release, [[version.key, text]]);
  }
  if (notFound.length > 0)
    throw new UsageError(`Git could not find these released texts in ${root}:
${listTexts(notFound)}
Run this again in a clone with the workbook's whole history. In a shallow clone, first run: git fetch --unshallow`);
  return missing.length;
}

async function findMissingTexts(root: string, tasks: readonly Task[]): Promise<readonly MissingText[]> {
  const missing: MissingText[] = [];
  for (const file of [
    ...releasedDesignsPaths('*').flatMap((pattern) => globWorkbook(root, pattern)),
    RELEASED_STARTERS_PATH,
  ]) {
    for (const [key, versions] of Object.entries(readReleasedTexts(root, file))) {
      const current =
        file === RELEASED_STARTERS_PATH ? await currentStarterOf(root, tasks, key) : readCurrentText(root, key);
      for (const version of versions)
        if (storedOrCurrentText(version, current) === null) missing.push({ file, key, ...version });
    }
  }
  return missing;
}

function listTexts(texts: readonly MissingText[]): string {
  return texts
    .map(({ file, key, release }) => `  ${file === RELEASED_STARTERS_PATH ? 'the starter of ' : ''}${key} (${release})`)
    .join('\n');
}
