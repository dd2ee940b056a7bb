import { hash } from 'node:crypto';
import { lstat, readFile, rm } from 'node:fs/promises';
import { backUp, listBackups } from './backup.ts';
import { hashSubmission, lastRunFile } from './changed-files.ts';
import { comparableText, haveSameContents, readContents } from './file-contents.ts';
import { findLostWork, isWork, keepWork, type WorkFile } from './kept-work.ts';
import type { CurrentFile } from './merge-progress.ts';
import { readProgress } from './progress.ts';
import type { ByTask } from './task-records.ts';
import type { Progress, Task } from '../../grading/results/model.ts';
import { replaceWork } from './replace-work.ts';

/** The outcome of importing a learner's file from an older workbook. */
export type ImportOutcome =
  /** Imported. `backup` is the path of the replaced work, or null if there was none. */
  | { readonly kind: 'taken'; readonly backup: string | null }
  /** The old file is missing, blank, an unedited stub (starter), or identical to the current file. */
  | { readonly kind: 'nothing-new' }
  /** Skipped, because the current file has been edited and `force` is off. */
  | { readonly kind: 'kept' }
  | { readonly kind: 'problem'; readonly why: string };

export interface ImportRequest {
  /** The file to replace. */
  readonly file: WorkFile;
  /** Path of the learner's file in the older workbook. */
  readonly from: string;
  /** Whether a text is the older workbook's starter for the task. */
  readonly isOldStarter: (text: string) => Promise<boolean>;
  /** Import even if the current file has been edited. */
  readonly force: boolean;
}

/** Copies the bytes of a learner's file from an older workbook, after backing up the current file's work. */
export async function importSolution({ file, from, isOldStarter, force }: ImportRequest): Promise<ImportOutcome> {
  const found = await lstat(from).catch(() => null);
  if (!found) return { kind: 'nothing-new' };
  if (!found.isFile()) return { kind: 'problem', why: 'it is not a regular file' };
  const [bytes, current] = await Promise.all([readFile(from).catch(() => null), readContents(file.task.submission)]);
  if (!bytes) return { kind: 'problem', why: "it can't be read. Check its permissions, and import again." };
  if (haveSameContents(bytes, current) || !(await isWork(file, bytes)) || (await isOldStarter(comparableText(bytes))))
    return { kind: 'nothing-new' };
  if (!force && (await isWork(file, current))) return { kind: 'kept' };
  const result = await replaceWork(file, bytes);
  return 'problem' in result ? { kind: 'problem', why: result.problem } : { kind: 'taken', backup: result.backup };
}

export async function fileAfterImport(task: Task, { kind }: ImportOutcome): Promise<CurrentFile> {
  const origins = { 'taken': 'imported', 'kept': 'own', 'problem': 'own', 'nothing-new': undefined } as const;
  return { sourceHash: await hashSubmission(task), origin: origins[kind] };
}

/** Removes the last results whose grade an import has replaced, so that no hint or report describes other code. */
export async function removeReplacedResults(root: string, before: Progress, files: ByTask<CurrentFile>): Promise<void> {
  const after = await readProgress(root);
  for (const [task, { origin, sourceHash }] of Object.entries(files)) {
    const currentHash = origin === 'imported' ? sourceHash : after[task]?.sourceHash;
    if (before[task]?.sourceHash !== currentHash) await rm(lastRunFile(root, task), { force: true });
  }
}

/** Imports a task's backups, and returns how many were new. The file's current or lost work stays the newest. */
export async function importBackups(file: WorkFile, oldRoot: string): Promise<number> {
  const { root, task } = file;
  const latest = (await findLostWork(file))?.bytes ?? (await readContents(task.submission));
  const existing = await Promise.all((await listBackups(root, task.id)).map(({ path }) => readContents(path)));
  let count = 0;
  for (const { path, file: name, reason } of (await listBackups(oldRoot, task.id)).toReversed()) {
    const bytes = await readFile(path);
    if (existing.some((one) => one.equals(bytes))) continue;
    await backUp(root, task.id, name, bytes, reason);
    count += 1;
  }
  const [grade, sourceHash] = [(await readProgress(root))[task.id], hash('sha256', latest)];
  await keepWork(file, latest, grade?.sourceHash === sourceHash ? grade.last : undefined);
  return count;
}
