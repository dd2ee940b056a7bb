import { hashString } from '../harness/kernel/random.ts';

// A download is the zip in which the site hands learners their work. It is laid out like a workbook.

/** Marks a download, and describes its backups. */
export const DOWNLOAD_INDEX = '.grade/site.json';
export const DOWNLOAD_FORMAT = 1;

/** Whether the text of `DOWNLOAD_INDEX` declares a format that this version can't read. */
export function isNewerDownload(index: string): boolean {
  try {
    return (JSON.parse(index) as { version: number }).version > DOWNLOAD_FORMAT;
  } catch {
    return false;
  }
}

/** The part of `DOWNLOAD_INDEX` that dates the tasks' files. Older downloads don't have it. */
export interface DownloadStamp {
  /** ISO time, by the learner's clock. */
  readonly savedAt: string;
  /** The `checksumOf` each task's file. A file that was edited or added later doesn't have the download's time. */
  readonly checksums: readonly number[];
}

export function checksumOf(text: string): number {
  return hashString(text.replaceAll('\r\n', '\n').trim());
}

/** Returns null unless the text of `DOWNLOAD_INDEX` has a valid stamp. */
export function readDownloadStamp(index: string): DownloadStamp | null {
  try {
    const { savedAt, checksums } = JSON.parse(index) as DownloadStamp;
    return Array.isArray(checksums) ? { savedAt: new Date(Date.parse(savedAt)).toISOString(), checksums } : null;
  } catch {
    return null;
  }
}

/** The folders that operating systems and npm add to a zip. */
export function isForeignFolder(name: string): boolean {
  return name === '__MACOSX' || name === 'node_modules';
}
