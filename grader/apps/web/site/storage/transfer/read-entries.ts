import { decodeText } from '../../../../../base/text/decode-text.ts';
import { blobSource, readZip, type ZipEntry } from '../../../../../base/system/read-zip.ts';
import { UsageError } from '../../../../../base/usage-error.ts';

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

/** Returns the text with the editor's line endings. */
export async function readText({ read }: Entry): Promise<string> {
  return decodeText(await read()).replaceAll(/\r\n?/g, '\n');
}
