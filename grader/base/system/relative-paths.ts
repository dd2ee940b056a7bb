import { isAbsolute, relative } from 'node:path';

/** Formats a path for display: relative to `root`, with forward slashes. */
export function pathIn(root: string, file: string): string {
  return isAbsolute(file) ? relative(root, file).replaceAll('\\', '/') : file;
}

/**
 * Serializes a value with every `file` field relative to `root`, so the output doesn't depend on the workbook's
 * location.
 */
export function jsonWithRelativePaths(root: string, value: unknown): string {
  const withoutRoot = (key: string, one: unknown): unknown =>
    key === 'file' && typeof one === 'string' ? pathIn(root, one) : one;
  return `${JSON.stringify(value, withoutRoot, 2)}\n`;
}
