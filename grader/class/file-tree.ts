import { readUntrustedFile } from '../runner/read-untrusted-file.ts';
import type { SubmissionTree } from './tree.ts';

/** A tree with a single file, listed under the `name` that the student gave it. */
export function fileTree(file: string, name: string): SubmissionTree {
  return {
    names: async (path) => Promise.resolve(path.length === 0 ? [name] : null),
    read: (_path, displayPath) => readUntrustedFile(file, displayPath),
    close: () => undefined,
  };
}
