import { lstat, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { decodeText } from '../../../base/text/decode-text.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { folderTree } from './submission-tree.ts';
import type { Sender } from '../roster/identify.ts';
import { isClutter } from '../../../base/system/is-clutter.ts';

/** A submission's authors (`senders`) and times as written, from a course system's metadata files. */
export interface SystemRecord {
  readonly senders?: readonly Sender[];
  readonly time: string | null;
  /** In nbgrader's layout, the student's folder has one for each assignment, with its own time. */
  readonly assignments?: readonly AssignmentFolder[];
}

export interface AssignmentFolder {
  readonly name: string;
  readonly isFolder: boolean;
  readonly time: string | null;
}

interface GradescopeEntry {
  readonly ':submitters'?: readonly Partial<Record<':name' | ':sid' | ':email', string>>[];
  readonly ':created_at'?: string;
}

export const GRADESCOPE_METADATA = 'submission_metadata.yml';
export const NBGRADER_FOLDER = 'submitted';
const METADATA_BYTES_MAX = 100 * 1024 ** 2;

/** Returns the records by folder name. `plainFolders` are those whose names fit no course system's pattern. */
export async function readSystemRecords(
  download: string,
  plainFolders: readonly string[],
): Promise<ReadonlyMap<string, SystemRecord>> {
  return (await readGradescope(join(download, GRADESCOPE_METADATA))) ?? readNbgrader(download, plainFolders);
}

async function readGradescope(file: string): Promise<ReadonlyMap<string, SystemRecord> | null> {
  const found = await lstat(file).catch(() => null);
  if (!found?.isFile()) return null;
  if (found.size > METADATA_BYTES_MAX)
    throw new UsageError(`${file} is larger than 100 MiB. Remove its :history: entries.`);
  try {
    // The failsafe schema keeps ids as text. Checking keys for uniqueness would take quadratic time.
    const entries = parse(decodeText(await readFile(file)), {
      schema: 'failsafe',
      uniqueKeys: false,
      logLevel: 'error',
    }) as Record<string, GradescopeEntry> | null;
    return new Map(Object.entries(entries ?? {}).map(([folder, entry]) => [folder, toRecord(entry)]));
  } catch {
    throw new UsageError(
      `${file} is damaged, so names and times are unknown. Export the submissions again, or remove that file.`,
    );
  }
}

function toRecord({ ':submitters': submitters = [], ':created_at': at = '' }: GradescopeEntry): SystemRecord {
  const senders = submitters.map(({ ':name': name = '', ':sid': sid = '', ':email': email = '' }): Sender => ({
    system: 'gradescope',
    name: name.trim(),
    ids: [sid.trim(), email.trim()].filter((id) => id !== ''),
  }));
  return { ...(senders.length > 0 && { senders }), time: at.trim() || null };
}

/**
 * nbgrader writes `submitted/<student>/<assignment>/timestamp.txt`. A student could add such a file too. So unless the
 * download's folder is named `submitted`, the files count only if several students, and at least half of all, have one.
 */
async function readNbgrader(download: string, students: readonly string[]): Promise<ReadonlyMap<string, SystemRecord>> {
  const records = new Map<string, SystemRecord>();
  for (const student of students) {
    const assignments = await readAssignmentFolders(join(download, student));
    if (assignments.some(({ time }) => time !== null)) records.set(student, { time: null, assignments });
  }
  const isNbgraderFolder = basename(download) === NBGRADER_FOLDER || records.size >= Math.max(2, students.length / 2);
  return isNbgraderFolder ? records : new Map();
}

async function readAssignmentFolders(student: string): Promise<readonly AssignmentFolder[]> {
  const tree = folderTree(student);
  const file = 'timestamp.txt';
  const assignments: AssignmentFolder[] = [];
  for (const name of (await tree.names([]))?.filter((one) => !isClutter(one)) ?? []) {
    const names = await tree.names([name]);
    const text = names?.includes(file) ? await tree.read([name, file], file) : null;
    // For an unreadable file, store its name, which won't parse as a time. null means that there is no file.
    const time = typeof text === 'string' ? text.slice(0, 100).trim() : text && file;
    assignments.push({ name, isFolder: names !== null, time });
  }
  return assignments;
}
