import { mkdir, open, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { retryWhileLocked } from './platform.ts';

let draftCount = 0;

/**
 * Replaces a file atomically, by writing a temporary `.draft` file and renaming it. The write-file-atomic package is
 * unsuitable: on a full disk it can install a partly written file.
 */
export async function replaceFile(file: string, data: string | Uint8Array): Promise<void> {
  // Replace a symbolic link's target, not the link.
  const target = await realpath(file).catch(() => file);
  const draft = `${target}.${process.pid}-${++draftCount}.draft`;
  const old = await stat(target).catch(() => null);
  // Write directly to pipes and devices. As root, renaming over /dev/null would break the machine.
  if (old && !old.isFile()) return writeFile(target, data);
  try {
    const handle = await open(draft, 'w', old?.mode);
    try {
      await handle.writeFile(data);
      // Preserve the owner when running as a more privileged user.
      if (old) await handle.chown(old.uid, old.gid).catch(() => undefined);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await retryWhileLocked(target, () => rename(draft, target));
  } catch (error) {
    await rm(draft, { force: true }).catch(() => undefined);
    throw error;
  }
}

/** Like `replaceFile`, but first creates any missing parent folders. */
export async function writeFileWithParents(file: string, data: string | Uint8Array): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await replaceFile(file, data);
}

/** Removes a regular file if it exists. Pipes and devices are left alone. */
export async function removeFile(file: string): Promise<void> {
  if ((await stat(file).catch(() => null))?.isFile()) await retryWhileLocked(file, () => rm(file, { force: true }));
}

/** Makes a folder's new entries durable. Does nothing on systems that can't sync folders. */
export async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r').catch(() => null);
  await handle?.sync().catch(() => undefined);
  await handle?.close();
}
