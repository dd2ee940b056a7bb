import { basename, join } from 'node:path';
import { inspectSource } from '../workbook/inspect-source.ts';
import type { HandedIn, Task } from '../results/model.ts';
import { ignoredAmong } from '../runner/ignored-files.ts';
import { missing } from '../runner/read-source.ts';
import { shortId } from '../workbook/task-id.ts';
import { copyNumber } from './copy-number.ts';
import type { Attempt, Entrant, Timing } from './download.ts';
import { fileTree } from './file-tree.ts';
import { findFiles, isBystander, listed, type FoundFile, type WorkbookNames } from './find-files.ts';
import { folderTree } from './folder-tree.ts';
import type { Tree } from './tree.ts';
import { zipTree } from './zip-tree.ts';

/** The file that counts for a task. */
export interface SubmittedFile extends HandedIn {
  readonly timing?: Timing;
}

/** What was found of a submission: the graded files alone have been read. */
export interface Submission {
  /** By the tasks' folder names. */
  readonly tasks: ReadonlyMap<string, SubmittedFile>;
  /** Names of what has no place in a workbook, and was not looked at. */
  readonly ignored: readonly string[];
  /** Which file was taken, where there were several. */
  readonly notes: readonly string[];
  /** Why nothing of it can be graded; else null. */
  readonly problem: string | null;
}

/** A file that stands for a task's, with what it says. */
interface ReadFile extends FoundFile, HandedIn {}

/** Reads the graded files of a submission. For each task, the last attempt counts whose file is not a starter. */
export async function readSubmission(
  { attempts, tooLate }: Pick<Entrant, 'attempts' | 'tooLate'>,
  tasks: readonly Task[],
  known: WorkbookNames,
): Promise<Submission> {
  if (tooLate) return nothing('was submitted after the due date');
  const read: Submission[] = [];
  for (const attempt of attempts) read.push(await readAttempt(attempt, tasks, known));
  const found = new Map<string, SubmittedFile>();
  const notes = read.flatMap((one) => one.notes);
  for (const { id } of tasks) {
    const versions = attempts.flatMap((attempt, i) => {
      const file = read[i]?.tasks.get(id);
      return file ? [{ file, attempt }] : [];
    });
    const counted = preferAttempted(versions, ({ file }) => file);
    const last = counted.at(-1);
    if (!last) continue;
    // An unchanged file doesn't become late by being handed in again with another task.
    const lastChange = counted[counted.findLastIndex(({ file }) => file.source !== last.file.source) + 1];
    const { file, attempt } = last.attempt.timing?.secondsLate ? (lastChange ?? last) : last;
    found.set(id, { ...file, ...(attempt.timing && { timing: attempt.timing }) });
    if (versions.length > 1) notes.push(`${shortId(id)}: of ${versions.length} attempts, ${attempt.name} counts.`);
  }
  return {
    tasks: found,
    ignored: listed(read.flatMap(({ ignored }) => ignored)),
    notes,
    problem: found.size > 0 ? null : (read.findLast(({ problem }) => problem !== null)?.problem ?? 'It is empty.'),
  };
}

async function readAttempt(attempt: Attempt, tasks: readonly Task[], known: WorkbookNames): Promise<Submission> {
  const { place, kind, name } = attempt;
  if (kind === 'file') return readTree(fileTree(place, attempt.file ?? name), tasks, known);
  if (kind === 'zip') return readZip(place, tasks, known);
  const tree = folderTree(place);
  const inFolder = await readTree(tree, tasks, known);
  if (inFolder.problem === null) return inFolder;
  // Some courses' systems hand out a folder for each submission, with the zip in it.
  const names = (await tree.names([])) ?? [];
  const zips = names.filter((one) => /\.zip$/i.test(one));
  const [first] = zips;
  if (first === undefined) return inFolder;
  const last = zips.length === 1 ? first : lastCopy(zips);
  if (last === null)
    return nothing(`It contains several zips: ${listed(zips).join(', ')}. Keep only the one to grade.`);
  const inZip = await readZip(join(place, last), tasks, known);
  return {
    ...inZip,
    ignored: [...inZip.ignored, ...inFolder.ignored.filter((one) => one !== last)],
    notes: [...inZip.notes, ...(zips.length > 1 ? [`Of ${zips.length} zips, ${last} counts.`] : [])],
  };
}

/** `homework (1).zip` came after `homework.zip`; null where the names are different ones. */
function lastCopy(names: readonly string[]): string | null {
  const shortest = [...names].sort((a, b) => a.length - b.length)[0] ?? '';
  const copies = names.map((name) => ({ name, copy: copyNumber(name, shortest) }));
  return copies.some(({ copy }) => copy === null)
    ? null
    : (copies.sort((a, b) => (b.copy ?? 0) - (a.copy ?? 0))[0]?.name ?? null);
}

async function readZip(place: string, tasks: readonly Task[], known: WorkbookNames): Promise<Submission> {
  try {
    return await readTree(await zipTree(place), tasks, known);
  } catch (error) {
    return nothing(error instanceof Error ? error.message : String(error));
  }
}

async function readTree(tree: Tree, tasks: readonly Task[], known: WorkbookNames): Promise<Submission> {
  try {
    const { files, others, problem, note: limit } = await findFiles(tree, tasks, known);
    const found = new Map<string, HandedIn>();
    const notes = limit === undefined ? [] : [limit];
    for (const task of tasks) {
      const read: ReadFile[] = [];
      for (const file of files.filter((one) => one.task === task))
        read.push({ ...file, ...(await readFile(tree, file)) });
      const attempted = preferAttempted(read, (file) => file);
      const inPlace = attempted.filter(({ isMisplaced }) => !isMisplaced);
      const { file, note } = theOneThatCounts(inPlace.length > 0 ? inPlace : attempted);
      const passedOver = [
        ...attempted
          .filter((one) => one.isMisplaced && inPlace.length > 0 && one.source !== file?.source)
          .map(({ path }) => path.join('/')),
        ...others.filter((path) => resembles(path, task.manifest.file)),
      ];
      if (passedOver.length > 0)
        notes.push(`${shortId(task.id)}: not graded because of its name or folder: ${listed(passedOver).join(', ')}.`);
      if (file?.isMisplaced)
        notes.push(`${shortId(task.id)}: ${file.path.join('/')} counts, although it is outside the task’s folder.`);
      if (file) found.set(task.id, { source: file.source, ignored: file.ignored });
      if (note !== null) notes.push(`${shortId(task.id)}: ${note}`);
      else if (file && file.path.at(-1) !== task.manifest.file)
        notes.push(`${shortId(task.id)}: ${file.path.at(-1)} was read as ${task.manifest.file}.`);
      if (file?.inCopies)
        notes.push(
          `${shortId(task.id)}: ${file.path.slice(-3).join('/')} counts; there is also ${listed(file.inCopies).join(', ')}.`,
        );
    }
    // What can't be chosen from is no failure.
    return {
      tasks: found,
      ignored: listed(others),
      notes,
      problem: problem ?? (found.size > 0 ? null : notes.join(' ')),
    };
  } finally {
    tree.close();
  }
}

async function readFile(
  tree: Tree,
  {
    task: {
      id,
      manifest: { file },
    },
    path,
    inCopies = [],
  }: FoundFile,
): Promise<HandedIn> {
  const folder = path.slice(0, -1);
  // A link on the way there is none.
  const names = await tree.names(folder);
  if (!names) return { source: missing(`tasks/${id}`, 'is empty or not a folder'), ignored: [] };
  const ignored =
    folder.at(-1) === id ? ignoredAmong(names, path.at(-1) ?? '').filter((name) => !isBystander(name)) : [];
  return { source: await tree.read(path, `tasks/${id}/${file}`), ignored: listed([...ignored, ...inCopies]) };
}

/** Of copies in one folder that which came last; where nobody can tell, none. */
function theOneThatCounts(files: readonly ReadFile[]): { readonly file?: ReadFile; readonly note: string | null } {
  const [first, ...others] = files;
  if (!first) return { note: null };
  const nameOf = ({ path }: FoundFile): string => path.join('/');
  if (others.every(({ source }) => source === first.source)) return { file: first, note: null };
  const all = [first, ...others];
  const names = listed(all.map(nameOf)).join(', ');
  const inOneFolder = all.every(({ path }) => path.slice(0, -1).join('/') === first.path.slice(0, -1).join('/'));
  const last = [...all].sort((a, b) => b.copy - a.copy)[0] ?? first;
  if (inOneFolder && all.every(({ copy, source }) => copy < last.copy || source === last.source))
    return {
      file: last,
      note: `${basename(nameOf(last))} counts, as the latest copy by its name; there is also ${listed(all.filter((one) => one !== last).map((one) => basename(nameOf(one)))).join(', ')}.`,
    };
  return { note: `it was found more than once, as ${names}. Keep only the one to grade.` };
}

/** Whether a path ends like `commitment_fixed.ts` or `commitment.js`, given `commitment.ts`. */
function resembles(path: string, file: string): boolean {
  return /(?<!\.test)\.[jt]s$/i.test(path) && basename(path).toLowerCase().includes(basename(file, '.ts'));
}

/** Leaves out starters and unreadable files, unless nothing would remain. */
function preferAttempted<T>(items: readonly T[], fileOf: (item: T) => HandedIn): readonly T[] {
  const attempted = items.length > 1 ? items.filter((item) => isAttempted(fileOf(item))) : items;
  return attempted.length > 0 ? attempted : items;
}

function isAttempted({ source }: HandedIn): boolean {
  return typeof source === 'string' && !inspectSource(source).isStarter;
}

function nothing(problem: string): Submission {
  return { tasks: new Map(), ignored: [], notes: [], problem };
}
