import { IMPORT_BYTES_MAX } from '../../../../progress/download-layout.ts';
import { decodeText } from '../../../../support/decode-text.ts';
import { blobSource, readZip, type ZipEntry } from '../../../../support/read-zip.ts';
import { UsageError } from '../../../../support/usage-error.ts';

/** The grader refuses larger files. */
export const FILE_BYTES_MAX = 1024 * 1024;
const FILES_MAX = 20_000;
/** Code compresses to about a quarter. Small files may exceed the ratio harmlessly. */
const RATIO_MAX = 200;
const SMALL_FILE_BYTES = 100_000;
const UNSUPPORTED = 'Unpack it, and import the task files or a standard zip of the folders tasks and .grade.';

/** A file that an import may read, from a zip or chosen directly. */
export interface Entry extends Pick<ZipEntry, 'path' | 'size' | 'packedSize' | 'modified'> {
  /** Throws a UsageError if the file can't be read. */
  readonly read: () => Promise<Uint8Array>;
}

export interface Skipped {
  readonly path: string;
  /** Follows "Skipped 2 files:". */
  readonly reason: string;
}

/** Throws a UsageError if the zip can't be read. */
export async function listZipFiles(zip: Blob): Promise<readonly Entry[]> {
  const entries = await readZip(blobSource(zip));
  if (entries === 'damaged') throw new UsageError('It is truncated, damaged or not a zip. Download or pack it again.');
  if (entries === 'too-many-entries') throw new UsageError(`It has too many files. ${UNSUPPORTED}`);
  return entries.filter(({ path }) => !path.endsWith('/')).map((entry) => ({ ...entry, read: () => unpack(entry) }));
}

async function unpack({ path, isEncrypted, hasSupportedMethod, read }: ZipEntry): Promise<Uint8Array> {
  if (isEncrypted) throw new UsageError(`It is encrypted. ${UNSUPPORTED}`);
  if (!hasSupportedMethod) throw new UsageError(`It uses an unsupported compression method. ${UNSUPPORTED}`);
  const bytes = await read();
  if (!bytes) throw new UsageError(`${path} is damaged in the zip. Download or pack it again.`);
  return bytes;
}

/** Throws a UsageError if unpacking these entries would take too much memory or time. */
export function checkSizes(entries: readonly Entry[]): void {
  for (const { path, size, packedSize } of entries) {
    if (Math.max(size, packedSize) > FILE_BYTES_MAX)
      throw new UsageError(`${path} is larger than 1 MiB, the size limit. Remove it or reduce its size.`);
    if (size > SMALL_FILE_BYTES && size > packedSize * RATIO_MAX)
      throw new UsageError(`${path} is compressed too highly to be code. Remove it from the zip.`);
  }
  const total = entries.reduce((sum, { size, packedSize }) => sum + Math.max(size, packedSize), 0);
  if (entries.length > FILES_MAX || total > IMPORT_BYTES_MAX)
    throw new UsageError('It has more than 20,000 files or 64 MiB of work. Remove the folder .grade/backup from it.');
}

/** Returns the text with the editor's line endings. */
export async function readText({ read }: Entry): Promise<string> {
  return decodeText(await read()).replaceAll(/\r\n?/g, '\n');
}
