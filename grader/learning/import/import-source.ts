import { openAsBlob } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import glob from 'fast-glob';
import { parseBackupName } from '../progress/backup-name.ts';
import type { Task } from '../../grading/results/model.ts';
import { RECORD_FILES } from '../study/import-records.ts';
import { SAFE_OPEN_FLAGS } from '../../grading/runner/source/read-untrusted-file.ts';
import { blobSource, readZip, type ZipEntry } from '../../base/system/read-zip.ts';
import { UsageError } from '../../base/usage-error.ts';
import { TASK_AND_SIBLING_FOLDERS, taskFolder } from '../../grading/workbook/task-folders.ts';

/** A file in the folder or zip to import. `read` returns null if it is unreadable, damaged or a link. */
export type SourceFile = Pick<ZipEntry, 'path' | 'size' | 'packedSize' | 'read'>;

/** Also matches one level down, where a repacked download lies. */
const IMPORTED_FILES = `{,*/}{${TASK_AND_SIBLING_FOLDERS}/{*,hidden/*.json},.grade/*.json,.grade/backup/*/*}`;

/** Lists the files that an import may read, without reading any. */
export async function listFolder(folder: string): Promise<readonly SourceFile[]> {
  const entries = await glob(IMPORTED_FILES, { cwd: folder, stats: true, suppressErrors: true });
  return entries.map(({ path, stats }) => ({
    path,
    size: stats?.size ?? 0,
    packedSize: stats?.size ?? 0,
    read: () => readFile(join(folder, path), { flag: SAFE_OPEN_FLAGS }).catch(() => null),
  }));
}

/** Reads only the zip's directory. Throws a UsageError if that fails. */
export async function listZip(file: string): Promise<readonly SourceFile[]> {
  const entries = await readZip(blobSource(await openAsBlob(file)));
  if (entries === 'damaged') throw new UsageError('It is unreadable, truncated or not a zip. Download it again.');
  if (entries === 'too-many-entries') throw new UsageError('It has too many files. Unpack it, and pass the folder.');
  const files = entries.filter(({ path }) => !path.endsWith('/'));
  if (files.some(({ isEncrypted, hasSupportedMethod }) => isEncrypted || !hasSupportedMethod))
    throw new UsageError('It is encrypted, or uses an unsupported compression method. Unpack it, and pass the folder.');
  return files.map((entry) => (entry.isLink ? { ...entry, read: () => Promise.resolve(null) } : entry));
}

export function submissionPath({ id, manifest }: Task): string {
  return `${taskFolder(id)}/${manifest.file}`;
}

/** Whether an import copies this file of `.grade/`. */
export function isRecordOrBackup(path: string, tasks: readonly Task[]): boolean {
  const { dir, base } = posix.parse(path);
  if (dir === '.grade') return RECORD_FILES.includes(base);
  return tasks.some(({ id }) => dir === `.grade/backup/${id}`) && parseBackupName(base) !== null;
}
