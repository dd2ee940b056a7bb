import { realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Like `realpath`, but the absolute `path` need not exist. */
export function resolveSymlinks(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return dirname(path) === path ? path : join(resolveSymlinks(dirname(path)), basename(path));
  }
}
