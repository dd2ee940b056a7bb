import { formatList } from '../../../../../base/text/grammar.ts';
import { UsageError } from '../../../../../base/usage-error.ts';
import { SOURCE_BYTES_MAX } from '../../../../../grading/workbook/source-limit.ts';
import { taskFolder } from '../../../../../grading/workbook/task-folders.ts';
import { isRecord } from '../../../../../harness/kernel/plain.ts';
import { parseBackupName } from '../../../../../learning/progress/backup-name.ts';
import {
  DOWNLOAD_INDEX,
  isForeignFolder,
  loadDownloadIndex,
  type DownloadIndex,
} from '../../../../../learning/progress/download-layout.ts';
import { checkSizes } from '../../../../../learning/progress/import-limits.ts';
import { formatTaskRecords } from '../../../../../learning/progress/task-records.ts';
import { collectRecords, loadRecords, RECORD_NAMES } from '../../../../../learning/study/records.ts';
import { isUneditedStarter, type BookTask, type Sources } from '../../book.ts';
import { isVersion, type TaskFile, type Work, type Version } from '../work.ts';
import { listZipFiles, readText, type Entry, type Skipped } from './read-entries.ts';

export interface Import {
  readonly work: Work;
  readonly skipped: readonly Skipped[];
}

/** An entry that is, by its name or folder, the file of a task. */
interface Candidate extends Omit<TaskFile, 'text'> {
  readonly entry: Entry;
}

const TASK_FILE = /^tasks\/(?:electives\/)?([a-z\d][\w-]*)\/(\w[\w.-]*\.ts)$/;
/** Captures the path of the workbook within a zip. */
const WORKBOOK_ROOT = /^((?:[^/]+\/)*?)(?:tasks\/[^/]+\/|\.grade\/)/;

/**
 * Reads a download, a zip of a workbook, or task files. It changes nothing and runs no code. Throws a UsageError if
 * the import must be refused.
 */
export async function readImport(
  files: readonly File[],
  tasks: readonly BookTask[],
  sources: Sources,
): Promise<Import> {
  const zip = files.find(({ name }) => /\.zip$/i.test(name));
  if (!zip) return readLooseFiles(files.map(toEntry), tasks, sources);
  if (files.length > 1) throw new UsageError('Choose one zip at a time.');
  const entries = (await listZipFiles(zip)).filter(({ path }) => !path.split('/').some(isForeignFolder));
  const root = findWorkbookRoot(entries);
  if (root !== null) {
    const inside = entries.filter(({ path }) => path.startsWith(root));
    return readWorkbook(
      inside.map((entry) => ({ ...entry, path: entry.path.slice(root.length) })),
      tasks,
      sources,
    );
  }
  const named = entries.filter(({ path }) => tasksNamedBy(path, tasks).length > 0);
  if (named.length === 0)
    throw new UsageError(
      "It has no folder “tasks” and no task's file. Choose a download of this site or a zip of a workbook.",
    );
  return readLooseFiles(named, tasks, sources);
}

function toEntry(file: File): Entry {
  const read = async (): Promise<Uint8Array> => {
    const buffer = await file.arrayBuffer().catch(() => null);
    if (!buffer) throw new UsageError(`${file.name} can't be read. If it is a folder, pack it as a zip.`);
    return new Uint8Array(buffer);
  };
  return { path: file.name, size: file.size, packedSize: file.size, modified: new Date(file.lastModified), read };
}

/** Chooses the outermost workbook, since a workbook may contain an older copy of itself. */
function findWorkbookRoot(entries: readonly Entry[]): string | null {
  const roots = [...new Set(entries.flatMap(({ path }) => WORKBOOK_ROOT.exec(path)?.[1] ?? []))];
  const depthOf = (root: string): number => root.split('/').length;
  const [first, second] = roots.sort((a, b) => depthOf(a) - depthOf(b));
  if (first !== undefined && second !== undefined && depthOf(first) === depthOf(second))
    throw new UsageError(`It has several workbooks, such as ${first} and ${second}. Pack only one.`);
  return first ?? null;
}

async function readWorkbook(entries: readonly Entry[], tasks: readonly BookTask[], sources: Sources): Promise<Import> {
  const indexEntry = entries.find(({ path }) => path === DOWNLOAD_INDEX);
  const candidates: Candidate[] = [];
  const skipped: Skipped[] = [];
  for (const entry of entries) {
    const { path } = entry;
    const [, task = '', file = ''] = TASK_FILE.exec(path) ?? [];
    if (file === 'contract.ts') continue;
    const known = tasks.find(({ id }) => taskFolder(id) === path.slice(0, path.lastIndexOf('/')));
    // A download has only edited files. Those of a removed task are kept for the next download.
    if (known ? known.manifest.file === file : indexEntry && task !== '') candidates.push({ entry, task, file });
    else if (path.startsWith('tasks/') && tasksNamedBy(path, tasks).length > 0 && !/\/(?:hidden|mistakes)\//.test(path))
      skipped.push({ path, reason: "not the name or folder of the task's file" });
    else if (!known && task.startsWith('task-')) skipped.push({ path, reason: 'this site has no such task' });
  }
  const gradeEntries = selectGradeEntries(entries, skipped);
  if (candidates.length + gradeEntries.length + skipped.length === 0)
    throw new UsageError("It has no file of this site's tasks. Choose a download of this site or a zip of a workbook.");
  checkSizes([...candidates.map(({ entry }) => entry), ...gradeEntries]);
  const index = loadDownloadIndex(indexEntry && gradeEntries.includes(indexEntry) ? await readText(indexEntry) : '');
  if (index.isNewer)
    throw new UsageError('It comes from a newer version of this site. Reload the page, and try again.');
  const files = await readCandidates(candidates, tasks, sources, skipped);
  return { work: { files, ...(await readGradeFolder(gradeEntries, index, skipped)) }, skipped };
}

async function readLooseFiles(
  entries: readonly Entry[],
  tasks: readonly BookTask[],
  sources: Sources,
): Promise<Import> {
  const skipped: Skipped[] = [];
  const candidates = entries.flatMap((entry): readonly Candidate[] => {
    const named = tasksNamedBy(entry.path, tasks);
    const [task] = named;
    if (task && named.length === 1) return [{ entry, task: task.id, file: task.manifest.file }];
    const reason = task
      ? `${formatList(named.map(({ id }) => id))} use this name. Paste its text into the task's editor`
      : 'no task has a file of this name';
    skipped.push({ path: entry.path, reason });
    return [];
  });
  checkSizes(candidates.map(({ entry }) => entry));
  const files = await readCandidates(candidates, tasks, sources, skipped);
  return { work: { files, versions: [], records: collectRecords(() => ({})) }, skipped };
}

/** Also recognizes a repeated download, such as `commitment (1).ts`. */
function tasksNamedBy(path: string, tasks: readonly BookTask[]): readonly BookTask[] {
  const name = path
    .slice(path.lastIndexOf('/') + 1)
    .replace(/ ?\(\d+\)(?=\.)/, '')
    .toLowerCase();
  return tasks.filter(({ manifest }) => manifest.file.toLowerCase() === name);
}

/** Returns the files that have new work, and adds the others to `skipped`. */
async function readCandidates(
  candidates: readonly Candidate[],
  tasks: readonly BookTask[],
  sources: Sources,
  skipped: Skipped[],
): Promise<readonly TaskFile[]> {
  const files: TaskFile[] = [];
  for (const { entry, task, file } of candidates) {
    const text = await readText(entry);
    const reasons: readonly (readonly [boolean, string])[] = [
      [
        candidates.some((other) => other.task === task && other.entry !== entry),
        'there are several files for this task. Import only one',
      ],
      [text.trim() === '', 'empty'],
      [text.includes('\0'), 'not plain text'],
      [isUneditedStarter(tasks, task, text), 'the unedited starter'],
      [text === sources[task], 'this browser has the same text'],
    ];
    const reason = reasons.find(([applies]) => applies)?.[1];
    if (reason === undefined) files.push({ task, file, text });
    else skipped.push({ path: entry.path, reason });
  }
  return files;
}

const BACKUP = /^\.grade\/backup\/([a-z\d][\w-]*)\/([\w.-]+)$/;
const DOCUMENTS = [DOWNLOAD_INDEX, ...RECORD_NAMES.map((name) => `.grade/${name}.json`)];

/** Selects the records and backups, but never stored results. An oversized one must not keep the code from being imported. */
function selectGradeEntries(entries: readonly Entry[], skipped: Skipped[]): readonly Entry[] {
  const selected = entries.filter(({ path }) => DOCUMENTS.includes(path) || backupAt(path));
  for (const { path, size } of selected)
    if (size > SOURCE_BYTES_MAX) skipped.push({ path, reason: 'larger than 1 MiB' });
  return selected.filter(({ size }) => size <= SOURCE_BYTES_MAX);
}

/** Reads the selected entries, and adds invalid records to `skipped`. */
async function readGradeFolder(
  entries: readonly Entry[],
  { backups }: DownloadIndex,
  skipped: Skipped[],
): Promise<Pick<Work, 'versions' | 'records'>> {
  const versions: Version[] = [];
  const documents = new Map<string, string>();
  for (const entry of entries) {
    const found = backupAt(entry.path);
    const text = await readText(entry);
    if (!found) documents.set(entry.path, text);
    else {
      const backup: Version = { ...found, text, reason: 'backup', savedAt: entry.modified.toISOString() };
      versions.push(withDetails(backup, backups[entry.path]));
    }
  }
  const records = collectRecords((name) => {
    const path = `.grade/${name}.json`;
    const text = documents.get(path);
    if (text === undefined) return {};
    const parsed = loadRecords(name, text);
    // A number such as 1e999 parses, but can't be written back.
    const storable = parsed && loadRecords(name, formatTaskRecords(parsed));
    if (!storable) skipped.push({ path, reason: 'damaged' });
    return storable ?? {};
  });
  return { versions, records };
}

function backupAt(path: string): Pick<Version, 'task' | 'file'> | null {
  const [, task = '', name = ''] = BACKUP.exec(path) ?? [];
  const file = parseBackupName(name)?.file ?? '';
  return /^\w/.test(file) ? { task, file } : null;
}

function withDetails(backup: Version, details: unknown): Version {
  if (!isRecord(details)) return backup;
  const { reason, savedAt, score } = details;
  const version = { ...backup, reason, savedAt, ...(score !== undefined && { score }) };
  return isVersion(version) ? version : backup;
}
