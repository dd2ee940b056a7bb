import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isInstalledPackage } from './locate.js';

/**
 * Says that the workbook lacks these paths, and how to get them back. They are relative, with forward slashes. A remedy
 * touches only what is missing, so it can't overwrite a learner's work.
 */
export function describeMissing(root, paths) {
  const missing = [...new Set(paths.map((path) => outermostMissing(root, path)))];
  const names = new Intl.ListFormat('en-GB').format(missing);
  const problem = `${names} ${missing.length === 1 ? 'is' : 'are'} missing from ${join(root, '.')}`;
  const them = missing.length === 1 ? 'it' : 'them';
  if (isInstalledPackage(root)) return `${problem}: uninstall this package, and install it again.`;
  if (!missing.every((path) => canGitRestore(root, path)))
    return `${problem}: copy only ${missing.length === 1 ? 'that' : 'those'} from a fresh copy of this workbook.`;
  return `${problem}: to get ${them} back, run \`git restore ${missing.join(' ')}\` there.`;
}

function outermostMissing(root, path) {
  const parent = posix.dirname(path);
  return parent === '.' || existsSync(join(root, parent)) ? path : outermostMissing(root, parent);
}

function canGitRestore(root, path) {
  return Boolean(spawnSync('git', ['ls-files', '--deleted', '--', path], { cwd: root, encoding: 'utf8' }).stdout);
}
