import type { Task } from '../results/model.ts';
import { isCopyOf } from '../workbook/task-id.ts';
import { copyNumber } from './copy-number.ts';
import type { Tree } from './tree.ts';

/** A file that stands for a task's. */
export interface FoundFile {
  readonly task: Task;
  readonly path: readonly string[];
  /** 0 unless a browser or a system has numbered it. */
  readonly copy: number;
  /** The same file in copies of the task's folder, which doesn't count. */
  readonly inCopies?: readonly string[];
  /** It lies beside or directly in `tasks`, so it only counts if the task's folder has no attempt. */
  readonly isMisplaced?: boolean;
}

export interface FoundFiles {
  readonly files: readonly FoundFile[];
  /** What has no place in a workbook, and was not looked at. */
  readonly others: readonly string[];
  /** Why nothing can be taken; else null. */
  readonly problem: string | null;
  /** Set if a limit ended the search, so that files may have been missed. */
  readonly note?: string;
}

/** What a workbook has at its top and in `tasks`, beside the tasks. */
export interface WorkbookNames {
  readonly top: readonly string[];
  readonly tasks: readonly string[];
}

const TASKS = 'tasks';
/** Left there by other programs than the sender's own. */
const BYSTANDERS = /^(?:\.|__MACOSX$|node_modules$|Thumbs\.db$|desktop\.ini$|timestamp\.txt$)/i;
/** Folders around a task's file, not counting `tasks/<task>`. */
const DEPTH_MAX = 5;
/** Names that are looked at: whoever hands in more has handed in a disk. */
const NAMES_LOOKED_AT_MAX = 5000;

/**
 * Finds the graded files: in `tasks/<task>/`, however many folders are around that; where there is no `tasks`, in a task's folder, or by
 * their names alone, which no two tasks share.
 */
export async function findFiles(tree: Tree, tasks: readonly Task[], known: WorkbookNames): Promise<FoundFiles> {
  const { folders, limit } = await foldersIn(tree);
  const found = filesIn(folders, tasks, known);
  return found.files.length === 0 && limit !== null
    ? { ...found, problem: limit }
    : { ...found, ...(limit !== null && { note: limit }) };
}

function filesIn(folders: readonly Folder[], tasks: readonly Task[], known: WorkbookNames): FoundFiles {
  const tops = outermost(folders.filter(({ names }) => names.includes(TASKS)));
  const [top, another] = tops;
  if (another) {
    const names = tops.map(({ path }) => path.join('/')).sort();
    return {
      files: [],
      others: [],
      problem: `It has several folders that contain \`${TASKS}\`: ${names.join(', ')}. Keep only the one to grade.`,
    };
  }
  if (top) return inWorkbook(folders, top, tasks, known);
  const files = folders.flatMap((folder) => {
    const own = tasks.find(({ id }) => id === folder.path.at(-1));
    return own ? copiesIn(folder, own) : filesByName(folder, tasks);
  });
  const used = new Set(files.map(({ path }) => path.join('/')));
  const shown = folders
    .flatMap(({ path, names }) => names.map((name) => [...path, name].join('/')))
    .filter((path) => !used.has(path));
  const isFolder = (path: string): boolean => folders.some((one) => one.path.join('/') === path);
  const there = folders[0]?.names ?? [];
  return {
    files,
    others: shown.filter((path) => !isFolder(path) && !tasks.some(({ id }) => path.split('/').includes(id))),
    problem:
      files.length > 0
        ? null
        : there.length === 0
          ? 'It is empty.'
          : `It has no folder \`${TASKS}\` and no task file. Found: ${listed(there).join(', ')}.`,
  };
}

interface Folder {
  readonly path: readonly string[];
  /** But for bystanders. */
  readonly names: readonly string[];
}

function inWorkbook(folders: readonly Folder[], top: Folder, tasks: readonly Task[], known: WorkbookNames): FoundFiles {
  const at = (...path: readonly string[]): Folder | undefined =>
    folders.find((one) => one.path.join('/') === [...top.path, ...path].join('/'));
  const inTasks = at(TASKS)?.names ?? [];
  const inPlace = tasks
    .filter(({ id }) => inTasks.includes(id))
    .flatMap((task) => {
      const path = [...top.path, TASKS, task.id];
      const copies = copiesIn(at(TASKS, task.id) ?? { path, names: [] }, task);
      const inCopies = inTasks
        .filter((name) => isCopyOf(task.id, name) && at(TASKS, name)?.names.includes(task.manifest.file))
        .map((name) => `${TASKS}/${name}/${task.manifest.file}`);
      // Whoever reads it says what is wrong with it.
      const found = copies.length > 0 ? copies : [{ task, path: [...path, task.manifest.file], copy: 0 }];
      return inCopies.length > 0 ? found.map((file) => ({ ...file, inCopies })) : found;
    });
  const misplaced = [top, at(TASKS) ?? []].flat().flatMap((folder) => filesByName(folder, tasks));
  const files = [...inPlace, ...misplaced.map((file) => ({ ...file, isMisplaced: true }))];
  const others = [
    ...top.names.filter((name) => !known.top.includes(name)),
    ...inTasks.filter((name) => !known.tasks.includes(name)).map((name) => `${TASKS}/${name}`),
  ].filter((name) => !misplaced.some(({ path }) => path.slice(top.path.length).join('/') === name));
  return {
    files,
    others,
    problem: files.length > 0 ? null : `It has no folder for an assigned task, such as ${TASKS}/${tasks[0]?.id ?? ''}.`,
  };
}

function copiesIn({ path, names }: Folder, task: Task): readonly FoundFile[] {
  return names.flatMap((name) => {
    const copy = copyNumber(name, task.manifest.file);
    return copy === null ? [] : [{ task, path: [...path, name], copy }];
  });
}

function filesByName(folder: Folder, tasks: readonly Task[]): readonly FoundFile[] {
  return tasks.filter((task) => isOnlyOne(task, tasks)).flatMap((task) => copiesIn(folder, task));
}

function isOnlyOne(task: Task, tasks: readonly Task[]): boolean {
  return tasks.every((other) => other === task || other.manifest.file !== task.manifest.file);
}

/** Those with the fewest folders around them: a workbook may have an older one in it. */
function outermost(folders: readonly Folder[]): readonly Folder[] {
  const depth = Math.min(...folders.map(({ path }) => path.length));
  return folders.filter(({ path }) => path.length === depth);
}

/** Lists folders breadth first; beside a folder `tasks`, no other is entered. `limit` says why some were left out. */
async function foldersIn(tree: Tree): Promise<{ readonly folders: readonly Folder[]; readonly limit: string | null }> {
  const folders: Folder[] = [];
  const queue: (readonly string[])[] = [[]];
  let limit: string | null = null;
  for (const [i, path] of queue.entries()) {
    if (i === NAMES_LOOKED_AT_MAX)
      return {
        folders,
        limit: `Only its first ${NAMES_LOOKED_AT_MAX} files and folders were searched. Submit only the task files.`,
      };
    const names = (await tree.names(path))?.filter((name) => !isBystander(name)).sort();
    if (!names) continue;
    if (path.length > DEPTH_MAX && !path.includes(TASKS)) {
      limit ??= `${path.join('/')} is nested too deeply: only ${DEPTH_MAX} levels of folders are searched. Move the files up.`;
      continue;
    }
    folders.push({ path, names });
    if (path.at(-2) === TASKS) continue;
    for (const name of names.includes(TASKS) ? [TASKS] : names) queue.push([...path, name]);
  }
  return { folders, limit };
}

export function isBystander(name: string): boolean {
  return BYSTANDERS.test(name);
}

const NAMES_MAX = 20;

/** In an order that doesn't depend on the file system, and not without end. */
export function listed(names: readonly string[]): readonly string[] {
  const sorted = [...names].sort();
  return sorted.length > NAMES_MAX ? [...sorted.slice(0, NAMES_MAX), `${sorted.length - NAMES_MAX} more`] : sorted;
}
