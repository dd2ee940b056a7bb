import { mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { syncFolder } from '../../base/system/replace-file.ts';
import { formatBackupName, parseBackupName, type BackupName, type BackupReason } from './backup-name.ts';

/** A byte-for-byte copy of a learner's file. */
export interface Backup extends BackupName {
  readonly path: string;
}

export function backupFolder(root: string, task: string): string {
  return join(root, '.grade', 'backup', task);
}

/** Returns a task's backups, newest first. */
export async function listBackups(root: string, task: string): Promise<readonly Backup[]> {
  const folder = backupFolder(root, task);
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  return entries
    .flatMap((entry) => {
      const name = entry.isFile() ? parseBackupName(entry.name) : null;
      return name ? [{ ...name, path: join(folder, entry.name) }] : [];
    })
    .sort((a, b) => b.number - a.number);
}

/**
 * Saves a copy of a learner's file under the next free number, and returns its path. Never overwrites a backup. On
 * failure, removes the partial copy and throws.
 */
export async function backUp(
  root: string,
  task: string,
  file: string,
  bytes: Uint8Array,
  reason: BackupReason = { kind: 'replaced' },
): Promise<string> {
  const folder = backupFolder(root, task);
  await mkdir(folder, { recursive: true });
  // A grading leaves the original in place, so it need not wait for the disk.
  const flush = reason.kind !== 'recent';
  const [newest] = await listBackups(root, task);
  for (let number = (newest?.number ?? 0) + 1; ; number += 1) {
    const path = join(folder, formatBackupName({ number, reason, file: basename(file) }));
    try {
      await writeFile(path, bytes, { flag: 'wx', flush });
    } catch (error) {
      // A concurrent command took this number.
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') continue;
      await rm(path, { force: true });
      throw error;
    }
    if (flush) await syncFolder(folder);
    return path;
  }
}

/** Renames a backup, and returns it as it is now. If that fails, as in a read-only workbook, it stays unchanged. */
export async function changeReason(backup: Backup, reason: BackupReason): Promise<Backup> {
  const path = join(dirname(backup.path), formatBackupName({ ...backup, reason }));
  try {
    await rename(backup.path, path);
    return { ...backup, reason, path };
  } catch {
    return backup;
  }
}
