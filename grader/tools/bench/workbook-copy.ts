import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

/** The folder for a case's other inputs and outputs, relative to a copy. Some commands refuse to write into a workbook. */
export const OUTSIDE = '../outside';

/**
 * Copies the repository's present files, or those of a git revision, into `folder`. Returns the workbook's root.
 * Either copy uses the packages that are installed now.
 */
export function copyWorkbook(repository: string, folder: string, revision?: string): string {
  const root = join(folder, 'workbook');
  mkdirSync(root, { recursive: true });
  if (revision === undefined) copyPresentFiles(repository, root);
  else exportRevision(repository, revision, root);
  // The index lets `resetWorkbook` restore only what has changed.
  git(root, 'init', '--quiet');
  git(root, 'add', '--all');
  linkPackages(repository, root);
  return root;
}

/** Undoes all that a case did, and so deletes `.grade/` with its cache. The compiled grader stays. */
export function resetWorkbook(root: string): void {
  git(root, 'restore', '.');
  git(root, 'clean', '--force', '-d', '-x', '--quiet', '--exclude=/node_modules');
  rmSync(join(root, OUTSIDE), { recursive: true, force: true });
  mkdirSync(join(root, OUTSIDE));
}

function copyPresentFiles(repository: string, root: string): void {
  for (const path of git(repository, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0'))
    if (path !== '' && existsSync(join(repository, path))) cpSync(join(repository, path), join(root, path));
}

function exportRevision(repository: string, revision: string, root: string): void {
  const archive = `${root}.tar`;
  git(repository, 'archive', '--output', archive, '--end-of-options', revision);
  execFileSync('tar', ['-xf', archive, '-C', root]);
}

/**
 * Links each package on its own, so that every copy has its own `node_modules/.cache`. In a shared one, compiling one
 * grader would remove the bundles that are over an hour old, including the repository's.
 */
function linkPackages(repository: string, root: string): void {
  const [source, target] = [join(repository, 'node_modules'), join(root, 'node_modules')];
  mkdirSync(target);
  for (const name of readdirSync(source).filter((entry) => !entry.startsWith('.')))
    symlinkSync(join(name === 'grader' ? root : source, name), join(target, name), 'junction');
  // The cache of results reads this file.
  const lockFile = '.package-lock.json';
  if (existsSync(join(source, lockFile))) cpSync(join(source, lockFile), join(target, lockFile));
}

function git(cwd: string, ...args: readonly string[]): string {
  return execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity });
}
