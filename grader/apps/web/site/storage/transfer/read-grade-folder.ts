import { isRecord } from '../../../../../harness/kernel/plain.ts';
import { parseBackupName } from '../../../../../learning/progress/backup-name.ts';
import { DOWNLOAD_INDEX, type DownloadIndex } from '../../../../../learning/progress/download-layout.ts';
import { formatTaskRecords } from '../../../../../learning/progress/task-records.ts';
import { collectRecords, loadRecords, RECORD_NAMES } from '../../../../../learning/study/records.ts';
import { SOURCE_BYTES_MAX } from '../../../../../grading/workbook/source-limit.ts';
import { isVersion, type Version, type Work } from '../work.ts';
import { readText, type Entry, type Skipped } from './read-entries.ts';

const BACKUP = /^\.grade\/backup\/([a-z\d][\w-]*)\/([\w.-]+)$/;
const DOCUMENTS = [DOWNLOAD_INDEX, ...RECORD_NAMES.map((name) => `.grade/${name}.json`)];

/** Selects the records and backups, but never stored results. An oversized one must not keep the code from being imported. */
export function selectGradeEntries(entries: readonly Entry[], skipped: Skipped[]): readonly Entry[] {
  const selected = entries.filter(({ path }) => DOCUMENTS.includes(path) || backupAt(path));
  for (const { path, size } of selected)
    if (size > SOURCE_BYTES_MAX) skipped.push({ path, reason: 'larger than 1 MiB' });
  return selected.filter(({ size }) => size <= SOURCE_BYTES_MAX);
}

/** Reads the selected entries, and adds invalid records to `skipped`. */
export async function readGradeFolder(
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
