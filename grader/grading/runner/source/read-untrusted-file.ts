import { constants } from 'node:fs';
import { lstat, open, readdir } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import type { LoadProblem } from '../../results/model.ts';
import { SOURCE_BYTES_MAX } from '../../workbook/source-limit.ts';
import { missingFileProblem, decodeSource, tooLargeProblem } from './read-source.ts';

/** Windows defines neither O_NOFOLLOW nor O_NONBLOCK. */
const {
  O_RDONLY,
  O_NOFOLLOW = 0,
  O_NONBLOCK = 0,
} = constants as Partial<typeof constants> & Pick<typeof constants, 'O_RDONLY'>;
/** Opens a file for reading without following a symbolic link or blocking on a pipe. */
export const SAFE_OPEN_FLAGS = O_RDONLY | O_NOFOLLOW | O_NONBLOCK;

/**
 * Reads an untrusted file. Only a regular file with exactly this name is accepted: a link could expose other files, and
 * a pipe could block forever.
 */
export async function readUntrustedFile(file: string, displayPath: string): Promise<string | LoadProblem> {
  const stats = await lstat(file).catch(() => null);
  if (!stats) return missingFileProblem(displayPath, 'does not exist');
  // A case-insensitive file system would also open a differently cased name.
  if (!(await readdir(dirname(file))).includes(basename(file)))
    return missingFileProblem(displayPath, 'has a different name: file names are case-sensitive');
  if (stats.isSymbolicLink()) return rejectedFileProblem(displayPath, 'is a symbolic link');
  if (!stats.isFile())
    return missingFileProblem(displayPath, stats.isDirectory() ? 'is a folder, not a file' : 'is not a regular file');
  const handle = await open(file, SAFE_OPEN_FLAGS).catch(() => null);
  if (!handle) return missingFileProblem(displayPath, "can't be read");
  try {
    // Check again on the open handle: the file may have been replaced since `lstat`.
    const opened = await handle.stat();
    if (!opened.isFile()) return missingFileProblem(displayPath, 'is not a regular file');
    if (opened.nlink > 1) return rejectedFileProblem(displayPath, 'is a file with more than one hard link');
    if (opened.size > SOURCE_BYTES_MAX) return tooLargeProblem(displayPath);
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(SOURCE_BYTES_MAX + 1), 0, SOURCE_BYTES_MAX + 1, 0);
    return bytesRead > SOURCE_BYTES_MAX
      ? tooLargeProblem(displayPath)
      : decodeSource(buffer.subarray(0, bytesRead), displayPath);
  } finally {
    await handle.close();
  }
}

/** The problem for a file that is unsafe or impossible to read, such as a link. */
export function rejectedFileProblem(displayPath: string, reason: string): LoadProblem {
  return { kind: 'missing', message: `${displayPath} ${reason}, and was not read: submit a copy of the file itself.` };
}
