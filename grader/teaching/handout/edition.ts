import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { ARCHIVE_PATH, packArchive, type StoredArchive } from '../../grading/workbook/archive.ts';

/** A hand-out or its npm package, before it is written. */
export interface Edition {
  /** The folder of the workbook within the edition: `.` in a hand-out. */
  readonly workbook: string;
  readonly archive: StoredArchive;
  /** Every file except the archive, by its path in the edition. */
  readonly files: ReadonlyMap<string, string | Buffer>;
}

export function archivePathOf({ workbook }: Edition): string {
  return posix.join(workbook, ARCHIVE_PATH);
}

/** Returns all files, starting with the archive, which records the digests of the others. */
export function packEdition(edition: Edition): ReadonlyMap<string, Buffer> {
  const files = [...edition.files].map(([path, contents]) => [path, Buffer.from(contents)] as const);
  const digests = files.map(
    ([path, bytes]) => [posix.relative(`/${edition.workbook}`, `/${path}`), digestOfFile(bytes)] as const,
  );
  const archive = packArchive({ ...edition.archive, digests: Object.fromEntries(digests) });
  return new Map([[archivePathOf(edition), archive], ...files]);
}

/** Ignores carriage returns at line ends, which Git may add. */
export function digestOfFile(contents: string | Uint8Array): string {
  const bytes = Buffer.from(contents).toString('latin1').replaceAll('\r\n', '\n');
  return createHash('sha256').update(bytes, 'latin1').digest('hex').slice(0, 16);
}

/** Executable files need their mode. Otherwise npm would set it, and Git would show that as the learner's change. */
export function isExecutable(bytes: Buffer): boolean {
  return bytes.toString('latin1', 0, 2) === '#!';
}
