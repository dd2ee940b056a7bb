import { pathIn } from './path-in.ts';

/**
 * Serializes a value with every `file` field relative to `root`, so the output doesn't depend on the workbook's
 * location.
 */
export function jsonWithRelativePaths(root: string, value: unknown): string {
  const withoutRoot = (key: string, one: unknown): unknown =>
    key === 'file' && typeof one === 'string' ? pathIn(root, one) : one;
  return `${JSON.stringify(value, withoutRoot, 2)}\n`;
}
