import { basename, join } from 'node:path';
import type { SubmittedSource, Task } from '../results/model.ts';
import { ignoredAmong } from '../runner/ignored-files.ts';
import { missingFileProblem } from '../runner/read-source.ts';
import { inspectSource } from '../workbook/inspect-source.ts';
import { taskFolder } from '../workbook/task-folders.ts';
import { shortId } from '../workbook/task-id.ts';
import { compareTexts } from './compare-texts.ts';
import type { Attempt } from './download.ts';
import { fileTree } from './file-tree.ts';
import {
  findFiles,
  isClutter,
  sortAndTruncate,
  type FoundFile,
  type FoundFiles,
  type WorkbookNames,
} from './find-files.ts';
import { folderTree } from './folder-tree.ts';
import { holds, type Hold } from './holds.ts';
import type { SubmissionTree } from './tree.ts';
import { isScriptNamedLike } from './unread-files.ts';
import { zipTree } from './zip-tree.ts';

/** The contents of a folder, a zip or a single file. Only the tasks' files are read. */
export interface Contents extends Omit<FoundFiles, 'files'> {
  /** The name of the folder, zip or file, for messages. */
  readonly place: string;
  /** By task id. */
  readonly tasks: ReadonlyMap<string, TaskContents>;
  /** The name that the student gave it, if it is a zip. */
  readonly zip?: string;
  /** Everything that was not read and is not part of a workbook, also inside the tasks' folders. */
  readonly unread: readonly string[];
}

/** What was found for one task. */
export interface TaskContents {
  /** Undefined if there is none, or if there are different ones whose order is unclear. */
  readonly file?: ReadFile;
  readonly ambiguity?: Hold;
  /** Remarks on how the file was chosen. */
  readonly notes: readonly string[];
}

/** A candidate file with its contents. */
export interface ReadFile extends FoundFile, SubmittedSource {
  /** The task's folder is there, but not the file. */
  readonly isAbsent: boolean;
}

/** More zips in one folder are left unopened. */
const ZIPS_MAX = 5;

/** Reads an upload. A folder's own zips are opened too, because some course systems put each zip in a folder. */
export async function readAttempt(
  { path, kind, name, file = name }: Attempt,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
): Promise<readonly Contents[]> {
  const read = (displayName: string, tree: SubmissionTree): Promise<Contents> =>
    readTree(displayName, tree, tasks, workbookNames);
  const readZip = async (place: string, zipPath: string, zip: string): Promise<Contents> => {
    try {
      return { ...(await read(place, await zipTree(zipPath))), zip };
    } catch (error) {
      const problem = error instanceof Error ? error.message : String(error);
      return { place, tasks: new Map(), others: [], unread: [], problem, unsearched: { problem, isPartial: false } };
    }
  };
  if (kind === 'file') return [await read(name, fileTree(path, file))];
  if (kind === 'zip') return [await readZip(name, path, file)];
  const tree = folderTree(path);
  const zips = ((await tree.names([])) ?? [])
    .filter((one) => /\.zip$/i.test(one) && !isClutter(one))
    .sort((a, b) => zipSeriesOf(a).number - zipSeriesOf(b).number || compareTexts(a, b));
  const inFolder = await read(name, tree);
  if (zips.length > ZIPS_MAX) return [inFolder];
  const withoutZips = (paths: readonly string[]): readonly string[] => paths.filter((one) => !zips.includes(one));
  const all = [{ ...inFolder, others: withoutZips(inFolder.others), unread: withoutZips(inFolder.unread) }];
  for (const zip of zips) all.push(await readZip(`${name}/${zip}`, join(path, zip), zip));
  return all;
}

/** Splits a name such as `homework (2).zip` into the original's name and the copy's number. */
export function zipSeriesOf(zip: string): { readonly name: string; readonly number: number } {
  const [, name = zip, number = '0'] =
    /^(.*?)(?:[ _-]\(?(\d{1,3})\)?)?\.zip$/i.exec(zip.replace(/(?<! )\(/, ' (')) ?? [];
  return { name: name.toLowerCase(), number: Number(number) };
}

async function readTree(
  place: string,
  tree: SubmissionTree,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
): Promise<Contents> {
  try {
    const { files, others, problem, unsearched } = await findFiles(tree, tasks, workbookNames);
    const found = new Map<string, TaskContents>();
    const unread = [...others];
    for (const task of tasks) {
      const read: ReadFile[] = [];
      for (const file of files.filter((one) => one.task === task)) read.push(await readFile(tree, file));
      found.set(task.id, chooseTaskFile(task, read, others));
      const names = read.map(({ path }) => path.at(-1));
      unread.push(...new Set(read.flatMap(({ ignored }) => ignored).filter((one) => !names.includes(one))));
    }
    return { place, tasks: found, others, unread, problem, ...(unsearched && { unsearched }) };
  } finally {
    tree.close();
  }
}

function chooseTaskFile({ id, manifest }: Task, read: readonly ReadFile[], others: readonly string[]): TaskContents {
  const attempted = preferAttempted(read, (file) => file);
  const inPlace = attempted.filter(({ isMisplaced }) => !isMisplaced);
  const candidates = inPlace.length > 0 ? inPlace : attempted;
  const { file, note } = chooseFile(candidates);
  const skippedPaths = [
    ...attempted.filter((one) => one.isMisplaced && inPlace.length > 0 && one.source !== file?.source).map(pathOf),
    ...others.filter((path) => isScriptNamedLike(path, manifest.file)),
  ];
  if (!file) {
    const ambiguity = candidates.length > 0 && holds.severalVersions(id, candidates.map(pathOf));
    return { ...(ambiguity && { ambiguity }), notes: [] };
  }
  const name = file.path.at(-1);
  const notes = [
    skippedPaths.length > 0 && `not graded because of its name or folder: ${sortAndTruncate(skippedPaths).join(', ')}.`,
    file.isMisplaced && `${pathOf(file)} counts, although it is outside the task’s folder.`,
    note ?? (name !== manifest.file && `${name} was read as ${manifest.file}.`),
    file.inCopies && `${taskFolder(id)}/${name} counts; there is also ${sortAndTruncate(file.inCopies).join(', ')}.`,
  ];
  return {
    file,
    notes: notes.flatMap((text) => (text ? `${shortId(id)}: ${text}` : [])),
  };
}

async function readFile(tree: SubmissionTree, found: FoundFile): Promise<ReadFile> {
  const { task, path, inCopies = [] } = found;
  const { id } = task;
  const folder = path.slice(0, -1);
  const name = path.at(-1) ?? '';
  // `names` returns null if the path goes through a link.
  const names = await tree.names(folder);
  if (!names)
    return {
      ...found,
      source: missingFileProblem(taskFolder(id), 'is empty or not a folder'),
      ignored: [],
      isAbsent: false,
    };
  const ignored = folder.at(-1) === id ? ignoredAmong(names, name).filter((one) => !isClutter(one)) : [];
  return {
    ...found,
    source: await tree.read(path, `${taskFolder(id)}/${task.manifest.file}`),
    ignored: sortAndTruncate([...ignored, ...inCopies]),
    isAbsent: !names.includes(name),
  };
}

function pathOf({ path }: FoundFile): string {
  return path.join('/');
}

/** Chooses the latest copy within one folder. Chooses none if the files differ and their order is unclear. */
function chooseFile(files: readonly ReadFile[]): { readonly file?: ReadFile; readonly note?: string } {
  const [first] = files;
  if (!first) return {};
  if (files.every(({ source }) => source === first.source)) return { file: first };
  const inOneFolder = files.every(({ path }) => path.slice(0, -1).join('/') === first.path.slice(0, -1).join('/'));
  const last = files.toSorted((a, b) => b.copy - a.copy)[0] ?? first;
  // A file manager's duplicate is as often a backup as a later version.
  const hasDuplicate = files.some((one) => / copy\b/i.test(basename(pathOf(one))));
  if (hasDuplicate || !inOneFolder || !files.every(({ copy, source }) => copy < last.copy || source === last.source))
    return {};
  const earlier = files.filter((one) => one !== last).map((one) => basename(pathOf(one)));
  return {
    file: last,
    note: `${basename(pathOf(last))} counts, as the latest copy by its name; there is also ${sortAndTruncate(earlier).join(', ')}.`,
  };
}

/** Leaves out starters and unreadable files, unless nothing would remain. */
export function preferAttempted<T>(items: readonly T[], fileOf: (item: T) => SubmittedSource): readonly T[] {
  const attempted = items.length > 1 ? items.filter((item) => isAttempted(fileOf(item))) : items;
  return attempted.length > 0 ? attempted : items;
}

export function isAttempted({ source }: SubmittedSource): boolean {
  return typeof source === 'string' && !inspectSource(source).isStarter;
}
