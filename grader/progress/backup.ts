import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { syncFolder } from '../support/replace-file.ts';

/**
 * Keeps a copy of a learner's file in `.grade/backup/`, under the next free number, and answers with its path
 * once it is on disk. Nothing is ever written over. Throws the system's error where that fails, and leaves no half of a copy.
 */
export async function backUp(root: string, task: string, file: string, bytes: Uint8Array): Promise<string> {
  const folder = join(root, '.grade', 'backup', task);
  await mkdir(folder, { recursive: true });
  for (let number = (await lastNumber(folder)) + 1; ; number += 1) {
    const path = join(folder, `${number}-${basename(file)}`);
    try {
      await writeFile(path, bytes, { flag: 'wx', flush: true });
    } catch (error) {
      // Another reset took this number meanwhile.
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
