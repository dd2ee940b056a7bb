// A download is the zip in which the site hands learners their work. It is laid out like a workbook.

/** Marks a download, and describes its backups. */
export const DOWNLOAD_INDEX = '.grade/site.json';
export const DOWNLOAD_FORMAT = 1;

/** Limits the unpacked size of the files that an import reads. */
export const IMPORT_BYTES_MAX = 64 * 1024 * 1024;

/** Whether the text of `DOWNLOAD_INDEX` declares a format that this version can't read. */
export function isNewerDownload(index: string): boolean {
  try {
    return (JSON.parse(index) as { version: number }).version > DOWNLOAD_FORMAT;
  } catch {
    return false;
  }
}

/** The folders that operating systems and npm add to a zip. */
export function isForeignFolder(name: string): boolean {
  return name === '__MACOSX' || name === 'node_modules';
}
