import type { Task } from '../results/model.ts';
import { isCopyOf } from '../workbook/task-id.ts';
import { copyNumber } from './copy-number.ts';
import type { SubmissionTree } from './tree.ts';
import { ELECTIVES, taskFolder } from '../workbook/task-folders.ts';

/** A candidate for a task's graded file. */
export interface FoundFile {
  readonly task: Task;
  readonly path: readonly string[];
  /** The file's `copyNumber`: 0 for the exact name, higher for later copies. */
  readonly copy: number;
  /** Paths of the same file in copies of the task's folder. These are not graded. */
  readonly inCopies?: readonly string[];
  /** Set for a file beside or directly in `tasks`. It is graded only if the task's own folder has no attempt. */
  readonly isMisplaced?: boolean;
}

export interface FoundFiles {
  readonly files: readonly FoundFile[];
  /** Files and folders that don't belong in a workbook. They are not read. */
  readonly others: readonly string[];
  /** Why no file can be graded, or null. */
  readonly problem: string | null;
  /** Set if files may have been missed: all of them, or some if a limit ended the search. */
  readonly unsearched?: { readonly problem: string; readonly isPartial: boolean };
}

/** The expected entries of the workbook's root folder and of its `tasks` folder. */
export interface WorkbookNames {
  readonly top: readonly string[];
  readonly tasks: readonly string[];
}

const TASKS = 'tasks';
/** Files that operating systems and tools add. */
const CLUTTER = /^(?:\.|__MACOSX$|node_modules$|Thumbs\.db$|desktop\.ini$|timestamp\.txt$)/i;
/** How many folders may enclose a task's file, not counting `tasks/<task>`. */
const DEPTH_MAX = 5;
/** Bounds the search in a huge submission. */
const SEARCHED_ENTRIES_MAX = 5000;

/**
 * Finds the files to grade in `tasks/<task>/`, which may be nested in other folders. Without a `tasks` folder, files
 * are recognized by their task's folder or by their name alone.
 */
export async function findFiles(
  tree: SubmissionTree,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
): Promise<FoundFiles> {
  const { folders, limit } = await listFolders(tree);
  const found = findInFolders(folders, tasks, workbookNames);
  if (limit === null || found.unsearched) return found;
  return {
    ...found,
    problem: found.files.length === 0 ? limit : null,
    unsearched: { problem: limit, isPartial: true },
  };
}

function findInFolders(folders: readonly Folder[], tasks: readonly Task[], workbookNames: WorkbookNames): FoundFiles {
  const workbookRoots = outermost(folders.filter(({ names }) => names.includes(TASKS)));
  const [top, another] = workbookRoots;
  if (another) {
    const names = workbookRoots.map(({ path }) => path.join('/')).sort();
    const problem = `It has several folders that contain \`${TASKS}\`: ${names.join(', ')}.`;
    return { files: [], others: [], problem, unsearched: { problem, isPartial: false } };
  }
  if (top) return findInWorkbook(folders, top, tasks, workbookNames);
  const files = folders.flatMap((folder) => {
    const folderTask = tasks.find(({ id }) => id === folder.path.at(-1));
    return folderTask ? copiesIn(folder, folderTask) : filesByName(folder, tasks);
  });
  const used = new Set(files.map(({ path }) => path.join('/')));
  const unusedPaths = folders
    .flatMap(({ path, names }) => names.map((name) => [...path, name].join('/')))
    .filter((path) => !used.has(path));
  const isFolder = (path: string): boolean => folders.some((one) => one.path.join('/') === path);
  // Other files in a task's folder are reported with that task's file.
  const expectedFolders = [ELECTIVES, ...files.map(({ task }) => task.id)];
  const topLevelNames = folders[0]?.names ?? [];
  return {
    files,
    others: unusedPaths.filter(
      (path) => !isFolder(path) && !path.split('/').some((name) => expectedFolders.includes(name)),
    ),
    problem:
      files.length > 0
        ? null
        : topLevelNames.length === 0
          ? 'It is empty.'
          : `It has no folder \`${TASKS}\` and no task file. Found: ${sortAndTruncate(topLevelNames).join(', ')}.`,
  };
}

interface Folder {
  readonly path: readonly string[];
  /** The folder's entries, without clutter. */
  readonly names: readonly string[];
}

function findInWorkbook(
  folders: readonly Folder[],
  top: Folder,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
): FoundFiles {
  const folderAt = (...path: readonly string[]): Folder | undefined =>
    folders.find((one) => one.path.join('/') === [...top.path, ...path].join('/'));
  const inTasks = folderAt(TASKS)?.names ?? [];
  const inPlace = tasks.flatMap((task) => {
    const parent = taskFolder(task.id).split('/').slice(0, -1);
    const siblings = folderAt(...parent)?.names ?? [];
    if (!siblings.includes(task.id)) return [];
    const path = [...top.path, ...parent, task.id];
    const copies = copiesIn(folderAt(...parent, task.id) ?? { path, names: [] }, task);
    const inCopies = siblings
      .filter((name) => isCopyOf(task.id, name) && folderAt(...parent, name)?.names.includes(task.manifest.file))
      .map((name) => [...parent, name, task.manifest.file].join('/'));
    // If the file is missing, list the expected path anyway: reading it reports the problem.
    const found = copies.length > 0 ? copies : [{ task, path: [...path, task.manifest.file], copy: 0 }];
    return inCopies.length > 0 ? found.map((file) => ({ ...file, inCopies })) : found;
  });
  const misplaced = [top, folderAt(TASKS) ?? [], folderAt(TASKS, ELECTIVES) ?? []]
    .flat()
    .flatMap((folder) => filesByName(folder, tasks));
  const files = [...inPlace, ...misplaced.map((file) => ({ ...file, isMisplaced: true }))];
  const others = [
    ...top.names.filter((name) => !workbookNames.top.includes(name)),
    ...inTasks
      .filter((name) => name !== ELECTIVES && !workbookNames.tasks.includes(name))
      .map((name) => `${TASKS}/${name}`),
  ].filter((name) => !misplaced.some(({ path }) => path.slice(top.path.length).join('/') === name));
  // The other entries in each of the workbook's parent folders.
  const outside = folders
    .filter(({ path }) => path.length < top.path.length && path.every((name, i) => name === top.path[i]))
    .flatMap(({ path, names }) =>
      names.filter((name) => name !== top.path[path.length]).map((name) => [...path, name].join('/')),
    );
  return {
    files,
    others: [...others, ...outside],
    problem:
      files.length > 0
        ? null
        : `It has no folder for an assigned task, such as ${tasks[0] ? taskFolder(tasks[0].id) : TASKS}.`,
  };
}

function copiesIn({ path, names }: Folder, task: Task): readonly FoundFile[] {
  return names.flatMap((name) => {
    const copy = copyNumber(name, task.manifest.file);
    return copy === null ? [] : [{ task, path: [...path, name], copy }];
  });
}

function filesByName(folder: Folder, tasks: readonly Task[]): readonly FoundFile[] {
  return tasks.filter((task) => hasUniqueFileName(task, tasks)).flatMap((task) => copiesIn(folder, task));
}

function hasUniqueFileName(task: Task, tasks: readonly Task[]): boolean {
  return tasks.every((other) => other === task || other.manifest.file !== task.manifest.file);
}

/** Returns the shallowest folders. A workbook may contain an older copy of itself. */
function outermost(folders: readonly Folder[]): readonly Folder[] {
  const depth = Math.min(...folders.map(({ path }) => path.length));
  return folders.filter(({ path }) => path.length === depth);
}

/**
 * Lists folders breadth first, skipping the siblings of a `tasks` folder. `limit` describes a search limit that was
 * hit.
 */
async function listFolders(
  tree: SubmissionTree,
): Promise<{ readonly folders: readonly Folder[]; readonly limit: string | null }> {
  const folders: Folder[] = [];
  const queue: (readonly string[])[] = [[]];
  let limit: string | null = null;
  for (const [i, path] of queue.entries()) {
    if (i === SEARCHED_ENTRIES_MAX)
      return {
        folders,
        limit: `Only its first ${SEARCHED_ENTRIES_MAX} files and folders were searched. Submit only the task files.`,
      };
    const names = (await tree.names(path))?.filter((name) => !isClutter(name)).sort();
    if (!names) continue;
    if (path.length > DEPTH_MAX && !path.includes(TASKS)) {
      limit ??= `${path.join('/')} is nested too deeply: only ${DEPTH_MAX} levels of folders are searched. Move the files up.`;
      continue;
    }
    folders.push({ path, names });
    const isTaskFolder = path.at(-2) === TASKS && path.at(-1) !== ELECTIVES;
    const isElectiveFolder = path.at(-3) === TASKS && path.at(-2) === ELECTIVES;
    if (isTaskFolder || isElectiveFolder) continue;
    for (const name of names.includes(TASKS) ? [TASKS] : names) queue.push([...path, name]);
  }
  return { folders, limit };
}

export function isClutter(name: string): boolean {
  return CLUTTER.test(name);
}

const NAMES_MAX = 20;

/** Sorts names for display and replaces the end of a long list with a count. */
export function sortAndTruncate(names: readonly string[]): readonly string[] {
  const sorted = [...names].sort();
  return sorted.length > NAMES_MAX ? [...sorted.slice(0, NAMES_MAX), `${sorted.length - NAMES_MAX} more`] : sorted;
}
