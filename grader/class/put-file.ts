import { rm } from 'node:fs/promises';
import glob from 'fast-glob';
import { placeFile } from '../support/replace-file.ts';

/** Writes a file as a whole, and its folder where there is none; without a text, there is to be no file. */
export async function putFile(file: string, text: string | Uint8Array | null): Promise<void> {
  try {
    if (text === null) return await rm(file, { force: true });
    await placeFile(file, text).catch(async (error: unknown) => {
      // Another grader that has just begun takes this one's draft for a dead one's.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      await placeFile(file, text);
    });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new Error(
      `${file} can't be written (${code ?? message}). What was written before is complete. Fix this, and run the same command again.`,
    );
  }
}

/** Removes what a grader that was killed had begun to write. */
export async function removeDrafts(out: string): Promise<void> {
  const files = await glob(['*.draft', '{results,upload}/*.draft', 'students/*/*.draft'], {
    cwd: out,
    absolute: true,
    dot: true,
  });
  await Promise.all(files.map((file) => rm(file, { force: true })));
}
