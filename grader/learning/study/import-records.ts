import { existsSync } from 'node:fs';
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { CurrentFile } from '../progress/merge-progress.ts';
import type { ByTask } from '../progress/task-records.ts';
import { openStoreWithLoader } from '../progress/task-store.ts';
import { collectRecords, loadRecords, RECORD_MERGES, RECORD_NAMES, type RecordName, type Records } from './records.ts';

/** The files in `.grade/` that an import reads. */
export const RECORD_FILES: readonly string[] = [...RECORD_NAMES, 'fuzz'].map((name) => `${name}.json`);

/** A missing or damaged file has no entries. */
export async function readRecords(root: string): Promise<Records> {
  const texts = await Promise.all(
    RECORD_NAMES.map((name) => readFile(join(root, `.grade/${name}.json`), 'utf8').catch(() => '')),
  );
  return collectRecords((name) => loadRecords(name, texts[RECORD_NAMES.indexOf(name)] ?? '') ?? {});
}

/** Merges an older workbook's records into this one's. Returns a warning for each damaged file. Throws if saving fails. */
export async function importRecords(
  root: string,
  oldRoot: string,
  files: ByTask<CurrentFile> = {},
): Promise<readonly string[]> {
  const warnings: (string | null)[] = [];
  for (const name of RECORD_NAMES) warnings.push(await importRecord(root, oldRoot, name, RECORD_MERGES[name], files));
  return warnings.filter((warning) => warning !== null);
}

async function importRecord<Name extends RecordName>(
  root: string,
  oldRoot: string,
  name: Name,
  merge: (typeof RECORD_MERGES)[Name],
  files: ByTask<CurrentFile>,
): Promise<string | null> {
  const path = `.grade/${name}.json`;
  const source = openStoreWithLoader(join(oldRoot, path), (text) => loadRecords(name, text));
  const target = openStoreWithLoader(join(root, path), (text) => loadRecords(name, text));
  const isDamaged = await source.isDamaged();
  const imported = isDamaged ? {} : await source.read();
  // A replaced file loses its grade even if the import brings none.
  const hasOwnGrades = name === 'progress' && Object.keys(await target.read()).length > 0;
  const needsMerge = hasOwnGrades || Object.keys(imported).length > 0;
  const backup = needsMerge ? await target.update((own) => merge(own, imported, files)) : null;
  if (isDamaged) {
    // The learner may delete the old copy, and still want to repair the file.
    if (!existsSync(join(root, path))) await cp(join(oldRoot, path), join(root, path), { dereference: true });
    return `The old ${path} is damaged, so its entries can't be used. Repair it, and import again.`;
  }
  return backup === null ? null : `This workbook's ${path} could not be read. It was moved to ${backup}.`;
}
