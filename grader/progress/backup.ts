import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { syncFolder } from '../support/replace-file.ts';

/**
 * Saves a copy of a learner's file in `.grade/backup/` under the next free number, and returns its path once it is
 * synced. Never overwrites a backup. On failure, removes the partial copy and throws.
 */
export async function backUp(root: string, task: string, file: string, bytes: Uint8Array): Promise<string> {
  const folder = join(root, '.grade', 'backup', task);
  await mkdir(folder, { recursive: true });
  for (let number = (await lastNumber(folder)) + 1; ; number += 1) {
    const path = join(folder, `${number}-${basename(file)}`);
    try {
      await writeFile(path, bytes, { flag: 'wx', flush: true });
    } catch (error) {
      // A concurrent reset took this number.
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') continue;
      await rm(path, { force: true });
      throw error;
    }
    await syncFolder(folder);
    return path;
  }
}

async function lastNumber(folder: string): Promise<number> {
  const numbers = (await readdir(folder)).map((name) => Number(/^(\d+)-/.exec(name)?.[1] ?? 0));
  return Math.max(0, ...numbers);
}
