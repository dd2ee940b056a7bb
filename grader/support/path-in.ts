import { isAbsolute, relative } from 'node:path';

/** A file as it is shown: relative to the workbook, with slashes. */
export function pathIn(root: string, file: string): string {
  return isAbsolute(file) ? relative(root, file).replaceAll('\\', '/') : file;
}
