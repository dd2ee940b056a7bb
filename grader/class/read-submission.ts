import { basename, join } from 'node:path';
import { inspectSource } from '../workbook/inspect-source.ts';
import type { SubmittedSource, Task } from '../results/model.ts';
import { ignoredAmong } from '../runner/ignored-files.ts';
import { missingFileProblem } from '../runner/read-source.ts';
import { shortId } from '../workbook/task-id.ts';
import { copyNumber } from './copy-number.ts';
import type { Attempt, Entrant, SubmissionTiming } from './download.ts';
import { fileTree } from './file-tree.ts';
import { findFiles, isClutter, sortAndTruncate, type FoundFile, type WorkbookNames } from './find-files.ts';
import { folderTree } from './folder-tree.ts';
import type { SubmissionTree } from './tree.ts';
import { zipTree } from './zip-tree.ts';
import { taskFolder } from '../workbook/task-folders.ts';

/** The file to grade for a task, with its submission time and lateness if known. */
export interface SubmittedFile extends SubmittedSource {
  readonly timing?: SubmissionTiming;
}

/** The contents of a submission. Only the graded files are read. */
export interface Submission {
  /** Keyed by task id. */
  readonly tasks: ReadonlyMap<string, SubmittedFile>;
  /** Files and folders that don't belong in a workbook. */
  readonly ignored: readonly string[];
  /** Remarks on how the graded files were chosen. */
  readonly notes: readonly string[];
  /** Why nothing can be graded, or null. */
  readonly problem: string | null;
}

/** A candidate file with its contents. */
interface ReadFile extends FoundFile, SubmittedSource {}

/**
 * Reads the files to grade from the uploads (attempts) of one student or team. Each task uses the last attempt whose
 * file is not just the unimplemented starter.
 */
export async function readSubmission(
  { attempts, tooLate }: Pick<Entrant, 'attempts' | 'tooLate'>,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
): Promise<Submission> {
  if (tooLate) return emptySubmission('was submitted after the due date');
  const read: Submission[] = [];
  for (const attempt of attempts) read.push(await readAttempt(attempt, tasks, workbookNames));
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
    // An unchanged file doesn't become late by being resubmitted with another task.
    const lastChange = counted[counted.findLastIndex(({ file }) => file.source !== last.file.source) + 1];
    const { file, attempt } = last.attempt.timing?.secondsLate ? (lastChange ?? last) : last;
    found.set(id, { ...file, ...(attempt.timing && { timing: attempt.timing }) });
    if (versions.length > 1) notes.push(`${shortId(id)}: of ${versions.length} attempts, ${attempt.name} counts.`);
  }
  return {
    tasks: found,
    ignored: sortAndTruncate(read.flatMap(({ ignored }) => ignored)),
    notes,
    problem: found.size > 0 ? null : (read.findLast(({ problem }) => problem !== null)?.problem ?? 'It is empty.'),
  };
}

async function readAttempt(
  attempt: Attempt,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
): Promise<Submission> {
  const { path, kind, name } = attempt;
  if (kind === 'file') return readTree(fileTree(path, attempt.file ?? name), tasks, workbookNames);
  if (kind === 'zip') return readZip(path, tasks, workbookNames);
  const tree = folderTree(path);
  const inFolder = await readTree(tree, tasks, workbookNames);
  if (inFolder.problem === null) return inFolder;
  // Some course systems put each submitted zip in a folder of its own.
  const names = (await tree.names([])) ?? [];
  const zips = names.filter((one) => /\.zip$/i.test(one));
  const [first] = zips;
  if (first === undefined) return inFolder;
  const last = zips.length === 1 ? first : lastCopy(zips);
  if (last === null)
    return emptySubmission(
      `It contains several zips: ${sortAndTruncate(zips).join(', ')}. Keep only the one to grade.`,
    );
  const inZip = await readZip(join(path, last), tasks, workbookNames);
  return {
    ...inZip,
    ignored: [...inZip.ignored, ...inFolder.ignored.filter((one) => one !== last)],
    notes: [...inZip.notes, ...(zips.length > 1 ? [`Of ${zips.length} zips, ${last} counts.`] : [])],
  };
}

/** Returns the latest copy, such as `homework (1).zip` over `homework.zip`; null if the names are unrelated. */
function lastCopy(names: readonly string[]): string | null {
  const shortest = [...names].sort((a, b) => a.length - b.length)[0] ?? '';
  const copies = names.map((name) => ({ name, copy: copyNumber(name, shortest) }));
  return copies.some(({ copy }) => copy === null)
    ? null
    : (copies.sort((a, b) => (b.copy ?? 0) - (a.copy ?? 0))[0]?.name ?? null);
}

async function readZip(zipPath: string, tasks: readonly Task[], workbookNames: WorkbookNames): Promise<Submission> {
  try {
    return await readTree(await zipTree(zipPath), tasks, workbookNames);
  } catch (error) {
    return emptySubmission(error instanceof Error ? error.message : String(error));
  }
}

async function readTree(
  tree: SubmissionTree,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
): Promise<Submission> {
  try {
    const { files, others, problem, note: limit } = await findFiles(tree, tasks, workbookNames);
    const found = new Map<string, SubmittedSource>();
    const notes = limit === undefined ? [] : [limit];
    for (const task of tasks) {
      const read: ReadFile[] = [];
      for (const file of files.filter((one) => one.task === task))
        read.push({ ...file, ...(await readFile(tree, file)) });
      const attempted = preferAttempted(read, (file) => file);
      const inPlace = attempted.filter(({ isMisplaced }) => !isMisplaced);
      const { file, note } = chooseFile(inPlace.length > 0 ? inPlace : attempted);
      const passedOver = [
        ...attempted
          .filter((one) => one.isMisplaced && inPlace.length > 0 && one.source !== file?.source)
          .map(({ path }) => path.join('/')),
        ...others.filter((path) => resembles(path, task.manifest.file)),
      ];
      if (passedOver.length > 0)
        notes.push(
          `${shortId(task.id)}: not graded because of its name or folder: ${sortAndTruncate(passedOver).join(', ')}.`,
        );
      if (file?.isMisplaced)
        notes.push(`${shortId(task.id)}: ${file.path.join('/')} counts, although it is outside the task’s folder.`);
      if (file) found.set(task.id, { source: file.source, ignored: file.ignored });
      if (note !== null) notes.push(`${shortId(task.id)}: ${note}`);
      else if (file && file.path.at(-1) !== task.manifest.file)
        notes.push(`${shortId(task.id)}: ${file.path.at(-1)} was read as ${task.manifest.file}.`);
      if (file?.inCopies)
        notes.push(
          `${shortId(task.id)}: ${taskFolder(task.id)}/${file.path.at(-1)} counts; there is also ${sortAndTruncate(file.inCopies).join(', ')}.`,
        );
    }
    // If every file was ambiguous, the submission is reported as not graded instead of scoring zero.
    return {
      tasks: found,
      ignored: sortAndTruncate(others),
      notes,
      problem: problem ?? (found.size > 0 ? null : notes.join(' ')),
    };
  } finally {
    tree.close();
  }
}

async function readFile(
  tree: SubmissionTree,
  {
    task: {
      id,
      manifest: { file },
    },
    path,
    inCopies = [],
  }: FoundFile,
): Promise<SubmittedSource> {
  const folder = path.slice(0, -1);
  // `names` returns null if the path goes through a link.
  const names = await tree.names(folder);
  if (!names) return { source: missingFileProblem(taskFolder(id), 'is empty or not a folder'), ignored: [] };
  const ignored = folder.at(-1) === id ? ignoredAmong(names, path.at(-1) ?? '').filter((name) => !isClutter(name)) : [];
  return {
    source: await tree.read(path, `${taskFolder(id)}/${file}`),
    ignored: sortAndTruncate([...ignored, ...inCopies]),
  };
}

/** Chooses the latest copy within one folder. Chooses none if the files differ and their order is unclear. */
function chooseFile(files: readonly ReadFile[]): { readonly file?: ReadFile; readonly note: string | null } {
  const [first, ...others] = files;
  if (!first) return { note: null };
  const nameOf = ({ path }: FoundFile): string => path.join('/');
  if (others.every(({ source }) => source === first.source)) return { file: first, note: null };
  const all = [first, ...others];
  const names = sortAndTruncate(all.map(nameOf)).join(', ');
  const inOneFolder = all.every(({ path }) => path.slice(0, -1).join('/') === first.path.slice(0, -1).join('/'));
  const last = [...all].sort((a, b) => b.copy - a.copy)[0] ?? first;
  if (inOneFolder && all.every(({ copy, source }) => copy < last.copy || source === last.source))
    return {
      file: last,
      note: `${basename(nameOf(last))} counts, as the latest copy by its name; there is also ${sortAndTruncate(all.filter((one) => one !== last).map((one) => basename(nameOf(one)))).join(', ')}.`,
    };
  return { note: `it was found more than once, as ${names}. Keep only the one to grade.` };
}

/** Whether a path ends like `commitment_fixed.ts` or `commitment.js`, given `commitment.ts`. */
function resembles(path: string, file: string): boolean {
  return /(?<!\.test)\.[jt]s$/i.test(path) && basename(path).toLowerCase().includes(basename(file, '.ts'));
}

/** Leaves out starters and unreadable files, unless nothing would remain. */
function preferAttempted<T>(items: readonly T[], fileOf: (item: T) => SubmittedSource): readonly T[] {
  const attempted = items.length > 1 ? items.filter((item) => isAttempted(fileOf(item))) : items;
  return attempted.length > 0 ? attempted : items;
}

function isAttempted({ source }: SubmittedSource): boolean {
  return typeof source === 'string' && !inspectSource(source).isStarter;
}

function emptySubmission(problem: string): Submission {
  return { tasks: new Map(), ignored: [], notes: [], problem };
}
