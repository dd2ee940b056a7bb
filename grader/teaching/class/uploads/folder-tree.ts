import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { readUntrustedFile } from '../../../grading/runner/source/read-untrusted-file.ts';
import type { SubmissionTree } from './tree.ts';
import { zipTree } from './zip-tree.ts';

/** Gives read-only access to a submitted folder. Listing never follows a symbolic link in any path segment. */
export function folderTree(root: string): SubmissionTree {
  return {
    names: async (path) => {
      for (let depth = 0; depth <= path.length; depth++) {
        const found = await lstat(join(root, ...path.slice(0, depth))).catch(() => null);
        if (!found?.isDirectory()) return null;
      }
      return readdir(join(root, ...path)).catch(() => null);
    },
    read: (path, displayPath) => readUntrustedFile(join(root, ...path), displayPath),
    sizeOf: async (path) => {
      const found = await lstat(join(root, ...path)).catch(() => null);
      return found && !found.isDirectory() ? found.size : null;
    },
    openZip: (path) => zipTree(join(root, ...path)),
    close: () => undefined,
  };
}
