import { lstat, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { UsageError } from '../support/usage-error.ts';
import { tryParseTime, type WrittenTime } from './dates.ts';
import { folderTree } from './folder-tree.ts';
import type { Sender } from './identify.ts';

/** A submission's authors (`senders`) and time (`at`), from a course system's metadata files. */
export interface SystemRecord {
  readonly senders?: readonly Sender[];
  readonly at: WrittenTime | null;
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
    const entries = parse(await readFile(file, 'utf8'), {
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
  return { ...(senders.length > 0 && { senders }), at: tryParseTime(at) };
}

/**
 * nbgrader writes `submitted/<student>/<assignment>/timestamp.txt`. A student could add such a file too, so in a folder
 * with another name it counts only if there are several students and each has one.
 */
async function readNbgrader(download: string, students: readonly string[]): Promise<ReadonlyMap<string, SystemRecord>> {
  const isNbgraderFolder = basename(download) === NBGRADER_FOLDER;
  const records = new Map<string, SystemRecord>();
  for (const student of students) {
    const at = await latestTimestamp(join(download, student));
    if (!isNbgraderFolder && (!at || students.length === 1)) return new Map();
    records.set(student, { at });
  }
  return records;
}

async function latestTimestamp(student: string): Promise<WrittenTime | null> {
  const tree = folderTree(student);
  const file = 'timestamp.txt';
  let latest: WrittenTime | null = null;
  for (const assignment of (await tree.names([])) ?? []) {
    if (!(await tree.names([assignment]))?.includes(file)) continue;
    const text = await tree.read([assignment, file], file);
    const time = typeof text === 'string' ? tryParseTime(text.slice(0, 100)) : null;
    if (time && (!latest || time.local > latest.local)) latest = time;
  }
  return latest;
}
