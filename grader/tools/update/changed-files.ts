import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../base/usage-error.ts';

/** The contents of files by path. A deleted file has null. */
export type FileContents = ReadonlyMap<string, string | null>;

/** Reads the files that are new, or differ from Git's index. */
export function readUncommittedFiles(root: string): FileContents {
  const args = ['ls-files', '-z', '--modified', '--others', '--exclude-standard'];
  const git = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  if (git.status !== 0) throw new UsageError(`Git could not read ${root}. Run the update in a clone of the workbook.`);
  const read = (file: string): string | null =>
    existsSync(file) && statSync(file).isFile() ? readFileSync(file, 'base64') : null;
  const paths = git.stdout.split('\0').filter((path) => path !== '');
  return new Map(paths.map((path) => [path, read(join(root, path))]));
}

/** Returns the paths of the files that have changed since `readUncommittedFiles` returned `before`. */
export function changedSince(root: string, before: FileContents): readonly string[] {
  const after = readUncommittedFiles(root);
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .sort();
}
