import { isRecord } from '../../harness/kernel/plain.ts';
import { hashString } from '../../harness/kernel/random.ts';
import { tryParseJson } from '../../base/try-parse-json.ts';

// A download is the zip in which the site hands learners their work. It is laid out like a workbook.

/** Marks a download, and describes its backups. */
export const DOWNLOAD_INDEX = '.grade/site.json';
export const DOWNLOAD_FORMAT = 1;

/** The contents of `DOWNLOAD_INDEX`. */
export interface DownloadIndex {
  /** It declares a format that this version can't read. */
  readonly isNewer: boolean;
  readonly stamp: DownloadStamp | null;
  /** By path, why and when each backup was kept. The site validates them, since only it uses them. */
  readonly backups: Readonly<Record<string, unknown>>;
}

/** Dates the tasks' files. */
export interface DownloadStamp {
  /** ISO time, by the learner's clock. */
  readonly savedAt: string;
  /** The `checksumOf` each task's file. A file that was edited or added later doesn't have the download's time. */
  readonly checksums: readonly number[];
}

export function checksumOf(text: string): number {
  return hashString(text.replaceAll('\r\n', '\n').trim());
}

/**
 * Migrates and validates the text of `DOWNLOAD_INDEX`. The work can be read without it, so an invalid part is left out.
 * The first downloads have no stamp.
 */
export function loadDownloadIndex(text: string): DownloadIndex {
  const parsed = tryParseJson(text);
  const { version, savedAt, checksums, backups } = isRecord(parsed) ? parsed : {};
  const time = typeof savedAt === 'string' ? Date.parse(savedAt) : Number.NaN;
  const isStamped = !Number.isNaN(time) && Array.isArray(checksums);
  return {
    isNewer: Number(version) > DOWNLOAD_FORMAT,
    stamp: isStamped ? { savedAt: new Date(time).toISOString(), checksums: checksums as readonly number[] } : null,
    backups: isRecord(backups) ? backups : {},
  };
}

/** The folders that operating systems and npm add to a zip. */
export function isForeignFolder(name: string): boolean {
  return name === '__MACOSX' || name === 'node_modules';
}
