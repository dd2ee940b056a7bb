import { rm } from 'node:fs/promises';
import glob from 'fast-glob';
import { FileLockedError, retryWhileLocked } from '../../../base/system/platform.ts';
import { writeFileWithParents } from '../../../base/system/replace-file.ts';

/** Writes a file atomically, creating its folder if needed. A null `text` removes the file. */
export async function putFile(file: string, text: string | Uint8Array | null): Promise<void> {
  try {
    await (text === null ? retryWhileLocked(file, () => rm(file, { force: true })) : writeFileWithParents(file, text));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const ErrorType = error instanceof FileLockedError ? FileLockedError : Error;
    throw new ErrorType(
      `${file} can't be written (${code ?? message}). What was written before is complete. Fix this, and run the same command again.`,
    );
  }
}

/** Removes the temporary files that a killed grader left behind. */
export async function removeDrafts(out: string): Promise<void> {
  const files = await glob(['*.draft', '{results,unnamed,upload}/*.draft', 'students/*/*.draft'], {
    cwd: out,
    absolute: true,
    dot: true,
  });
  await Promise.all(files.map((file) => rm(file, { force: true })));
}
