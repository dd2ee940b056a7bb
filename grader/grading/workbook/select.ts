import { existsSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import { resolveSymlinks } from '../../base/system/path-lookup.ts';
import { isCounted, shortId, slugOf } from './task-names.ts';
import { taskFolder } from './task-folders.ts';

export interface Selection {
  readonly ids: readonly string[];
  /** The arguments that match no task. */
  readonly unknown: readonly string[];
}

/**
 * Resolves command-line arguments to task ids. Accepts `all`, an id, a number, a slug, or a path in a task's folder.
 * `all` leaves out the electives, unless there is nothing else.
 */
export function selectTasks(
  words: readonly string[],
  ids: readonly string[],
  folders: { readonly root: string; readonly cwd: string },
): Selection {
  const chosen = new Set<string>();
  const unknown: string[] = [];
  for (const word of words) {
    // Names come first, because a file in a task's folder may be named like another task.
    const named = ids.filter((id) => (word === 'all' ? isCounted(id, ids) : word === id || word === slugOf(id)));
    const found = named.length > 0 ? named : ids.filter((id) => matchesNumberOrPath(id, word, folders));
    for (const id of found) chosen.add(id);
    if (found.length === 0) unknown.push(word);
  }
  return { ids: ids.filter((id) => chosen.has(id)), unknown };
}

function matchesNumberOrPath(id: string, word: string, { root, cwd }: { root: string; cwd: string }): boolean {
  const digits = /^(?:task-?)?(\d+)$/.exec(word)?.[1];
  if (digits !== undefined) return shortId(id) === `task-${digits.padStart(2, '0')}`;
  const [folder, path] = [resolve(root, taskFolder(id)), resolve(cwd, word)];
  // Otherwise, any mistyped word would select the task whose folder is the current one.
  if (/^[\w-]+$/.test(word) && !existsSync(path)) return false;
  // The operating system reports the current folder with its links resolved.
  return contains(folder, path) || contains(resolveSymlinks(folder), resolveSymlinks(path));
}

function contains(folder: string, path: string): boolean {
  const inFolder = relative(folder, path);
  return inFolder !== '..' && !inFolder.startsWith(`..${sep}`) && !isAbsolute(inFolder);
}
