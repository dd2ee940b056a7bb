import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import type { Discovery } from '../results/model.ts';
import { ARCHIVE_PATH, archiveKey, hasArchive, loadArchive } from './archive.ts';
import { isShippedTask } from './released-starters.ts';
import { solutionFolder, taskFolder } from './task-folders.ts';

/** The workbook lacks some of its own files. The paths are relative to it, with forward slashes. */
export class IncompleteWorkbookError extends Error {
  readonly paths: readonly string[];

  constructor(paths: readonly string[]) {
    super(`The workbook lacks ${paths.join(', ')}.`);
    this.paths = paths;
  }
}

/** Throws an IncompleteWorkbookError if a folder that gradings or reports need is missing. */
export async function requireFolders(root: string, loadTasks: () => Promise<Discovery>): Promise<void> {
  const requireAll = (paths: readonly string[], isPresent: (path: string) => boolean = hasFiles): void => {
    const missing = paths.filter((path) => !isPresent(join(root, path)));
    if (missing.length > 0) throw new IncompleteWorkbookError(missing);
  };
  // The grader's own folder shows which edition this is: a hand-out has no sources for sites or classes.
  if (!existsSync(join(root, 'grader/bin'))) return;
  const isHandout =
    hasArchive(root) ||
    !['apps/web/site', 'teaching/class/grading'].some((path) => existsSync(join(root, 'grader', path)));
  requireAll(['tasks', 'templates/report', isHandout ? ARCHIVE_PATH : 'solutions'], existsSync);
  if (isHandout) return requireAll(Object.keys(loadArchive(root)?.starters ?? {}).map((file) => posix.dirname(file)));
  const { tasks } = await loadTasks();
  // A course's own task may have no reference, or be unfinished. `grade dev check` reports that.
  const shipped = tasks.filter(({ id }) => isShippedTask(id));
  requireAll(shipped.flatMap(({ id }) => [`${taskFolder(id)}/hidden`, solutionFolder(id)]));
}

/** Returns the paths that an error shows the workbook to lack; none for any other error. */
export function missingPathsOf(root: string, error: unknown): readonly string[] {
  if (error instanceof IncompleteWorkbookError) return error.paths;
  const { code, path } = (error ?? {}) as NodeJS.ErrnoException;
  if (code !== 'ENOENT' || path === undefined) return [];
  const key = archiveKey(root, path);
  return /^(?:grader|solutions|tasks|templates)\//.test(key) && !existsSync(dirname(path)) ? [key] : [];
}

function hasFiles(folder: string): boolean {
  try {
    return readdirSync(folder).length > 0;
  } catch {
    return false;
  }
}
