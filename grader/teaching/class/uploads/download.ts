import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { compareTexts } from '../compare-texts.ts';
import { compareTimes } from '../deadlines/dates.ts';
import { fileNameKey } from '../file-name-key.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { Hold } from '../marking/holds.ts';
import type { Sender } from '../roster/identify.ts';
import { feedbackName, parseSystemNames, type RosterMatchScorer, type SystemName } from '../roster/system-names.ts';
import type { Attempt, Uploads } from './attempt.ts';
import { GRADESCOPE_METADATA, NBGRADER_FOLDER, readSystemRecords, type AssignmentFolder } from './system-records.ts';

/** A student or team that submitted work, with all their attempts. The id is a valid file name on every system. */
export interface Entrant extends Uploads {
  readonly id: string;
  /** The authors as the course system names them, before they are matched to the roster. */
  readonly senders: readonly Sender[];
  readonly name?: string;
  readonly group?: string;
  /** Doubts that concern all its authors. */
  readonly holds?: readonly Hold[];
  readonly isTimeFromRoster?: boolean;
  /** Remarks for both the student and the instructor. */
  readonly notes?: readonly string[];
  /** The due time with any extension, in ISO form. */
  readonly due?: string;
  /** The instructor takes the best of the versions that have no known order. */
  readonly takesBest?: true;
}

/** An entry of the download that is not a submission, and why. */
export interface RefusedEntry {
  readonly name: string;
  readonly why: string;
}

/** The contents of the folder of submissions. */
export interface Download {
  readonly entrants: readonly Entrant[];
  readonly refused: readonly RefusedEntry[];
}

interface Entry {
  readonly id: string;
  readonly attempt: Attempt;
  /** The parsed file name, if a course system generated it. */
  readonly systemName: SystemName | undefined;
  /** The authors according to the course system's metadata file, if any. */
  readonly recordedSenders: readonly Sender[] | undefined;
  readonly assignments: readonly AssignmentFolder[] | undefined;
}

const ID_LENGTH_MAX = 120;
/** File names are limited to 255 bytes, including the suffix of the temporary file for `<id>.json`. */
const ID_BYTES_MAX = 200;
/** Files that operating systems and course systems add; index.html is Brightspace's. */
const IGNORED = /^(?:\.|__MACOSX$|Thumbs\.db$|desktop\.ini$|index\.html$|submission_metadata\.yml$)/i;
/** Device names that Windows reserves. */
const RESERVED = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;
/** Characters that Windows forbids, invisible characters, and U+FFFD, which replaces undecodable bytes. */
const FORBIDDEN = /[<>:"/\\|?*]|[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\uFFFD]/u;

/** Lists the submissions in a folder, sorted by id. `files` are the names of the tasks' files. */
export async function readDownload(
  downloadFolder: string,
  files: readonly string[] = [],
  scoreMatch?: RosterMatchScorer,
): Promise<Download> {
  const folder = await skipWrapperFolder(downloadFolder);
  const contents = (await readdir(folder, { withFileTypes: true })).filter(({ name }) => !IGNORED.test(name));
  const systemNames = parseSystemNames(
    contents.map(({ name }) => name),
    scoreMatch,
  );
  const plainFolders = contents.filter((one) => one.isDirectory() && !systemNames.has(one.name));
  const records = await readSystemRecords(
    folder,
    plainFolders.map(({ name }) => name),
  );
  const entries: Entry[] = [];
  const refused: RefusedEntry[] = [];
  for (const entry of contents) {
    const { name } = entry;
    if (!entry.isDirectory() && !entry.isFile()) {
      refused.push({ name, why: `is ${entry.isSymbolicLink() ? 'a symbolic link' : 'neither a folder nor a file'}` });
      continue;
    }
    const kind = kindOf(name, entry.isDirectory());
    const systemName = systemNames.get(name);
    const parsedName = systemName ?? splitFileName(name, files);
    const id = parsedName?.id ?? (kind === 'zip' ? name.slice(0, -'.zip'.length) : name);
    const why = kind === 'file' && !parsedName ? describeStrayFile(name, files) : idProblem(id);
    const record = records.get(name);
    const feedbackFile = systemName && feedbackName(systemName);
    const attempt: Attempt = {
      name,
      path: join(folder, name),
      kind,
      time: record?.time ?? systemName?.time ?? null,
      isLate: systemName?.isLate ?? false,
      ...(parsedName?.file != null && { file: parsedName.file }),
      ...(feedbackFile !== undefined && { feedbackFile }),
      ...(kind === 'folder' && !systemName && { entries: await readdir(join(folder, name)).catch(() => []) }),
    };
    if (why === null)
      entries.push({
        id,
        attempt,
        systemName,
        recordedSenders: record?.senders,
        assignments: record?.assignments,
      });
    else refused.push({ name, why });
  }
  return groupAttempts(entries, refused);
}

function kindOf(name: string, isFolder: boolean): Attempt['kind'] {
  return isFolder ? 'folder' : /\.zip$/i.test(name) ? 'zip' : 'file';
}

/** Canvas gives no times, but marks late work. */
export function isFromCanvas({ senders }: Entrant): boolean {
  return senders.some(({ system }) => system === 'canvas');
}

/** Returns a file's name without its extension. */
export function stemOf(name: string): string {
  return name.replace(/(?:\.tar)?\.\w{2,4}$/, '');
}

/** Whether an entry of the download is anything but a document or picture. */
export function mayContainWork(name: string): boolean {
  return !/(?<!\.ts)\.(?:pdf|docx?|odt|txt|md|csv|xlsx?|html?|png|jpe?g|json|ya?ml|log)$/i.test(name);
}

/** Skips the single folder that some systems and unzip programs put around all submissions. */
async function skipWrapperFolder(folder: string): Promise<string> {
  const [only, another] = (await readdir(folder)).filter(
    (name) => !IGNORED.test(name) && (mayContainWork(name) || parseSystemNames([name]).size > 0),
  );
  if (only === undefined || another !== undefined || parseSystemNames([only]).size > 0) return folder;
  const inner = join(folder, only);
  if (!(await lstat(inner).catch(() => null))?.isDirectory()) return folder;
  // GitHub Classroom clones into <assignment>-submissions.
  if (only === NBGRADER_FOLDER || only.endsWith('-submissions')) return inner;
  const names = await readdir(inner);
  return names.includes(GRADESCOPE_METADATA) || parseSystemNames(names).size > 0 ? inner : folder;
}

/** Why a name can't be a submission's id; null when it can. */
function idProblem(id: string): string | null {
  if (id === '') return 'has no name';
  if (id.length > ID_LENGTH_MAX || Buffer.byteLength(id) > ID_BYTES_MAX)
    return 'has a name that is too long for a file: shorten it';
  if (FORBIDDEN.test(id) || RESERVED.test(id) || /^[. ]|[. ]$/.test(id))
    return "has a name that isn't a valid file name on every system: rename it";
  return null;
}

function describeStrayFile(name: string, files: readonly string[]): string {
  if (/\.(?:rar|7z|tar|tgz|gz|bz2|xz)$/i.test(name))
    return 'is an archive, but not a zip: unpack it into a folder with their name';
  return files.includes(name)
    ? "doesn't say whose it is: put it into a folder with their name"
    : 'is neither a folder nor a zip';
}

/** Finds the sender in `ada-commitment.ts` or `commitment - Ada.ts`, as files that were collected by hand are named. */
function splitFileName(
  name: string,
  files: readonly string[],
): { readonly id: string; readonly file: string } | undefined {
  const stems = files.map((file) => RegExp.escape(stemOf(file))).join('|');
  const pattern = new RegExp(`^(?:(.*?)[ _-]+)??((?:${stems})(?![a-z])[ _-]*(.*?)\\.[jt]s\\b.*)$`, 'i');
  const [, before, file, after = ''] = (files.length > 0 && pattern.exec(name)) || [];
  const id = before ?? after.replace(/ ?\(\d+\)$/, '');
  return file !== undefined && (before || /\p{L}/u.test(id)) ? { id, file } : undefined;
}

/** Entries with one id are attempts of one entrant. Folders and zips that differ in case may be two people's. */
function groupAttempts(entries: readonly Entry[], refused: readonly RefusedEntry[]): Download {
  const entrants: Entrant[] = [];
  const duplicates: RefusedEntry[] = [];
  const why = 'is there twice, in upper and lower case: rename or remove one';
  for (const same of groupBy(entries.toSorted(compareEntries), ({ id }) => [fileNameKey(id)]).values()) {
    if (
      same.every(({ id }) => id === same[0]?.id) ||
      same.every(({ systemName, attempt }) => systemName ?? attempt.file)
    )
      entrants.push(toEntrant(same));
    else duplicates.push(...same.map(({ attempt: { name } }) => ({ name, why })));
  }
  return {
    entrants: entrants.sort((a, b) => compareTexts(a.id, b.id)),
    refused: [...refused, ...duplicates].sort((a, b) => compareTexts(a.name, b.name)),
  };
}

function compareEntries(a: Entry, b: Entry): number {
  return (
    compareTimes(a.attempt.time, b.attempt.time) ||
    Number(a.attempt.isLate) - Number(b.attempt.isLate) ||
    (a.systemName?.order ?? 0) - (b.systemName?.order ?? 0) ||
    compareTexts(a.attempt.name, b.attempt.name)
  );
}

/** Splits a folder in nbgrader's layout into its assignments, which have separate times. */
function attemptsOf({ attempt, assignments }: Entry): readonly Attempt[] {
  const folders = assignments?.map(({ name, isFolder, time }) => ({
    ...attempt,
    name: `${attempt.name}/${name}`,
    path: join(attempt.path, name),
    kind: kindOf(name, isFolder),
    file: name,
    time,
    isAssignmentFolder: true,
  }));
  return folders?.sort((a, b) => compareTimes(a.time, b.time) || compareTexts(a.name, b.name)) ?? [attempt];
}

function toEntrant(entries: readonly Entry[]): Entrant {
  const { id, systemName, recordedSenders } = entries[0] as Entry;
  const name = recordedSenders?.map((sender) => sender.name).join(' & ') ?? systemName?.name ?? id;
  const { system = null, number = null } = systemName ?? {};
  return {
    id,
    senders: recordedSenders ?? [number === null ? { system, name: id, ids: [] } : { system, name, ids: [number] }],
    ...(name !== id && { name }),
    attempts: entries.flatMap(attemptsOf),
  };
}
