import { constants } from 'node:fs';
import { lstat, open, writeFile } from 'node:fs/promises';
import { backUp } from './backup.ts';
import { comparableText } from './file-contents.ts';
import { isWork, type WorkFile } from './kept-work.ts';
import { differingLines } from '../../base/text/line-diff.ts';
import { messageOf } from '../../base/text/message-of.ts';
import { replaceFile } from '../../base/system/replace-file.ts';
import { isReleasedStarter } from '../../grading/workbook/released-starters.ts';

/** How a learner's file compares with its starter, the stub that the task began with. */
export type StarterComparison =
  | { readonly kind: 'same' }
  /** The unedited starter of another release. */
  | { readonly kind: 'outdated' }
  | { readonly kind: 'missing' }
  | { readonly kind: 'differs'; readonly lines: number }
  /** The path is unreadable or not a regular file, and must not be overwritten. */
  | { readonly kind: 'refused'; readonly why: string };

export type ReplaceResult =
  /** Success. `backup` is the path of the saved copy, or null if the file had no work. */
  | { readonly backup: string | null }
  /** Failure. The file is unchanged, although a backup may have been written. */
  | { readonly problem: string };

export async function compareWithStarter(file: string, starter: string): Promise<StarterComparison> {
  const found = await readRegular(file);
  if ('why' in found) return { kind: 'refused', why: found.why };
  if (found.bytes === null) return { kind: 'missing' };
  const text = comparableText(found.bytes);
  if (text === starter) return { kind: 'same' };
  return isReleasedStarter(text) ? { kind: 'outdated' } : { kind: 'differs', lines: differingLines(text, starter) };
}

/** Replaces a learner's file, after syncing a backup of any work in it to disk. */
export async function replaceWork(workFile: WorkFile, contents: string | Uint8Array): Promise<ReplaceResult> {
  const { root, task } = workFile;
  const file = task.submission;
  const found = await readRegular(file);
  if ('why' in found) return { problem: found.why };
  if (found.bytes === null) return attempt('The file could not be written', () => writeNew(file, contents));
  const { bytes } = found;
  const saved = await attempt('Nothing was changed, because your file could not be backed up', async () =>
    (await isWork(workFile, bytes)) ? backUp(root, task.id, file, bytes) : null,
  );
  if ('problem' in saved) return saved;
  const reread = await readRegular(file);
  if ('why' in reread || !reread.bytes?.equals(bytes))
    return { problem: 'Your file changed in the meantime, so it was not replaced. Run the command again.' };
  return attempt('Your file is unchanged, because it could not be written', async () => {
    await replaceFile(file, contents);
    return saved.backup;
  });
}

async function attempt(errorPrefix: string, work: () => Promise<string | null>): Promise<ReplaceResult> {
  try {
    return { backup: await work() };
  } catch (error) {
    return { problem: `${errorPrefix} (${messageOf(error)}).` };
  }
}

/** Fails instead of overwriting a file that has appeared since the check. */
async function writeNew(file: string, contents: string | Uint8Array): Promise<null> {
  await writeFile(file, contents, { flag: 'wx' });
  return null;
}

/** Returns a regular file's bytes (null if it is missing), or the reason why the path must not be overwritten. */
async function readRegular(file: string): Promise<{ readonly bytes: Buffer | null } | { readonly why: string }> {
  try {
    const found = await lstat(file);
    if (found.isSymbolicLink()) return { why: 'It is a symbolic link. Replace it with a regular file first.' };
    if (!found.isFile()) return { why: 'It is not a regular file: move it away first.' };
    const handle = await open(file, constants.O_RDONLY | constants.O_NOFOLLOW);
    try {
      return { bytes: await handle.readFile() };
    } finally {
      await handle.close();
    }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' ? { bytes: null } : { why: `It can't be read (${message}).` };
  }
}
