import { mkdir, open, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

let drafts = 0;

/**
 * Writes a file as a whole: a draft beside it first, then that under its name. Whatever happens, the old file is there or
 * the new one. (write-file-atomic takes a part for the whole where the disk is full, and puts that in the old one's place.)
 */
export async function replaceFile(file: string, data: string | Uint8Array): Promise<void> {
  // A link stays a link.
  const target = await realpath(file).catch(() => file);
  const draft = `${target}.${process.pid}-${++drafts}.draft`;
  const old = await stat(target).catch(() => null);
  // Nothing can be put in the place of a pipe or a device, such as /dev/null: whoever may do so would break the machine.
  if (old && !old.isFile()) return writeFile(target, data);
  try {
    const handle = await open(draft, 'w', old?.mode);
    try {
      await handle.writeFile(data);
      // Whoever grades with more rights than the owner leaves the file to them.
      if (old) await handle.chown(old.uid, old.gid).catch(() => undefined);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await rename(draft, target);
  } catch (error) {
    await rm(draft, { force: true });
    throw error;
  }
}

/** The same, and its folder where there is none. */
export async function placeFile(file: string, data: string | Uint8Array): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await replaceFile(file, data);
}

/** A file that needn't be there; a pipe or a device stays. */
export async function removeFile(file: string): Promise<void> {
  if ((await stat(file).catch(() => null))?.isFile()) await rm(file, { force: true });
}

/** Makes new names in a folder durable too; where a system can't do that to folders, the files themselves are. */
export async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r').catch(() => null);
  await handle?.sync().catch(() => undefined);
  await handle?.close();
}
