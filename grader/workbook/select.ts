import { existsSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { commandWords } from './command-words.ts';
import { nearest } from '../harness/kernel/nearest.ts';
import { resolveSymlinks } from '../support/resolve-symlinks.ts';
import { isCopyOf, isCounted, shortId, slugOf } from './task-id.ts';
import { taskFolder, taskIdOf } from './task-folders.ts';

export interface Selection {
  readonly ids: readonly string[];
  /** An error message for each argument that matches no task. */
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
    // Names come first, because inside a task's folder any word is also a path in it.
    const named = ids.filter((id) => (word === 'all' ? isCounted(id, ids) : word === id || word === slugOf(id)));
    const found = named.length > 0 ? named : ids.filter((id) => matchesNumberOrPath(id, word, folders));
    for (const id of found) chosen.add(id);
    if (found.length === 0) unknown.push(describeUnknownTask(word, ids, folders));
  }
  return { ids: ids.filter((id) => chosen.has(id)), unknown };
}

function matchesNumberOrPath(id: string, word: string, { root, cwd }: { root: string; cwd: string }): boolean {
  const digits = /^(?:task-?)?(\d+)$/.exec(word)?.[1];
  if (digits !== undefined) return shortId(id) === `task-${digits.padStart(2, '0')}`;
  const [folder, path] = [resolve(root, taskFolder(id)), resolve(cwd, word)];
  // The operating system reports the current folder with its links resolved.
  return contains(folder, path) || contains(resolveSymlinks(folder), resolveSymlinks(path));
}

function contains(folder: string, path: string): boolean {
  const inFolder = relative(folder, path);
  return inFolder !== '..' && !inFolder.startsWith(`..${sep}`) && !isAbsolute(inFolder);
}

function describeUnknownTask(
  word: string,
  ids: readonly string[],
  { root, cwd }: { root: string; cwd: string },
): string {
  const folder = taskIdOf(relative(root, resolve(cwd, word))) ?? '';
  const beside = (id: string): string => `${dirname(taskFolder(id))}/${folder}`;
  const copied = ids.find((id) => isCopyOf(id, folder) && existsSync(resolve(root, beside(id))));
  if (copied !== undefined)
    return `${beside(copied)} is a copy of a task, not the task itself. The graded file is in ${taskFolder(copied)}: run \`npx grade ${shortId(copied)}\`.`;
  const names = ids.flatMap((id) => [id, shortId(id), slugOf(id)]);
  const suggestion = nearest(word, [...names, 'all', ...commandWords]);
  const hint = suggestion === null ? 'Run `npx grade` to list the tasks.' : `Did you mean \`${suggestion}\`?`;
  return `There is no task \`${word}\`. ${hint}`;
}
