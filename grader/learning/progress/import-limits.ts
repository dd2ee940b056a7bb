import type { ZipEntry } from '../../base/system/read-zip.ts';
import { UsageError } from '../../base/usage-error.ts';
import { SOURCE_BYTES_MAX } from '../../grading/workbook/source-limit.ts';

// The limits of `grade import` and of the site's import.

const FILES_MAX = 20_000;
const TOTAL_BYTES_MAX = 64 * 1024 * 1024;
/** Code compresses to about a quarter. Small files may exceed the ratio harmlessly. */
const RATIO_MAX = 200;
const SMALL_FILE_BYTES = 100_000;

/** Throws a UsageError if reading these files would take too much memory or time. */
export function checkSizes(entries: readonly Pick<ZipEntry, 'path' | 'size' | 'packedSize'>[]): void {
  for (const { path, size, packedSize } of entries) {
    if (Math.max(size, packedSize) > SOURCE_BYTES_MAX)
      throw new UsageError(`${path} is larger than 1 MiB, the size limit. Remove it or reduce its size.`);
    if (size > SMALL_FILE_BYTES && size > packedSize * RATIO_MAX)
      throw new UsageError(`${path} is compressed too highly to be code. Remove it from the zip.`);
  }
  const total = entries.reduce((sum, { size, packedSize }) => sum + Math.max(size, packedSize), 0);
  if (entries.length > FILES_MAX || total > TOTAL_BYTES_MAX)
    throw new UsageError('It has more than 20,000 files or 64 MiB of work. Remove the folder .grade/backup from it.');
}
