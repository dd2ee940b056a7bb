import { copyIn } from '../runner/copy-in.ts';
import type { Tree } from './tree.ts';

/** A submission of a single file, under the name that its sender had given it. */
export function fileTree(file: string, name: string): Tree {
  return {
    names: async (path) => Promise.resolve(path.length === 0 ? [name] : null),
    read: (_path, shown) => copyIn(file, shown),
    close: () => undefined,
  };
}
