import { readUntrustedFile } from '../runner/read-untrusted-file.ts';
import type { SubmissionTree } from './tree.ts';

/** Presents a single submitted file as a folder that contains only that file, under the student's `name` for it. */
export function fileTree(file: string, name: string): SubmissionTree {
  return {
    names: async (path) => Promise.resolve(path.length === 0 ? [name] : null),
    read: (_path, displayPath) => readUntrustedFile(file, displayPath),
    close: () => undefined,
  };
}
