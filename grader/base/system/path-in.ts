import { isAbsolute, relative } from 'node:path';

/** Formats a path for display: relative to `root`, with forward slashes. */
export function pathIn(root: string, file: string): string {
  return isAbsolute(file) ? relative(root, file).replaceAll('\\', '/') : file;
}
