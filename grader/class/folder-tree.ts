import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { copyIn } from '../runner/copy-in.ts';
import type { Tree } from './tree.ts';

/** A submission that lies in a folder. No link is followed, on no part of the way. */
export function folderTree(root: string): Tree {
  return {
    names: async (path) => {
      for (let depth = 0; depth <= path.length; depth++) {
        const found = await lstat(join(root, ...path.slice(0, depth))).catch(() => null);
        if (!found?.isDirectory()) return null;
      }
      return readdir(join(root, ...path)).catch(() => null);
    },
    read: (path, shown) => copyIn(join(root, ...path), shown),
    close: () => undefined,
  };
}
