import { statSync, type Stats } from 'node:fs';

/** Returns undefined if the path is missing, invalid or inaccessible. */
export function tryStat(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
