import { lstat, readdir, readFile, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { backUp } from './backup.ts';
import { hashSubmission, lastRunFile } from './changed-files.ts';
import type { CurrentFile } from './merge-progress.ts';
import { readProgress } from './progress.ts';
import type { ByTask } from './task-records.ts';
import type { Progress, Task } from '../results/model.ts';
import { resetFile, compareWithStarter } from './reset-file.ts';
import { isReleasedStarter, normalizeText } from '../workbook/released-starters.ts';

/** The outcome of importing a learner's file from an older workbook. */
export type ImportOutcome =
  /** Imported. `backup` is the path of the replaced work, or null if there was none. */
  | { readonly kind: 'taken'; readonly backup: string | null }
  /** The old file is missing, an unedited stub (starter), or identical to the current file. */
  | { readonly kind: 'nothing-new' }
  /** Skipped, because the current file has been edited and `force` is off. */
  | { readonly kind: 'kept' }
  | { readonly kind: 'problem'; readonly why: string };

export interface ImportRequest {
  readonly root: string;
  readonly task: Task;
  /** The text of this workbook's starter for the task; null if unknown. */
  readonly starter: string | null;
  /** Path of the learner's file in the older workbook. */
  readonly from: string;
  /** Whether a text is the older workbook's starter for the task. */
  readonly isOldStarter: (text: string) => Promise<boolean>;
  /** Import even if the current file has been edited. */
  readonly force: boolean;
}

/** Copies a learner's file from an older workbook, after saving the current file in `.grade/backup`. */
export async function importSolution({
  root,
  task,
  starter,
  from,
  isOldStarter,
  force,
}: ImportRequest): Promise<ImportOutcome> {
  const found = await lstat(from).catch(() => null);
  if (!found) return { kind: 'nothing-new' };
  if (!found.isFile()) return { kind: 'problem', why: 'it is not a regular file' };
  const text = await readFile(from, 'utf8');
  if (isReleasedStarter(text) || (await isOldStarter(normalizeText(text)))) return { kind: 'nothing-new' };
  if (await hasContents(task.submission, text)) return { kind: 'nothing-new' };
  const { kind } = await compareWithStarter(task.submission, starter ?? '');
  const isUntouched = kind === 'same' || kind === 'outdated' || kind === 'missing';
  if (!isUntouched && !force) return { kind: 'kept' };
  const result = await resetFile(root, task.id, task.submission, text);
  if ('problem' in result) return { kind: 'problem', why: result.problem };
  return { kind: 'taken', backup: isUntouched ? null : result.backup };
}

async function hasContents(file: string, text: string): Promise<boolean> {
  return (await compareWithStarter(file, normalizeText(text))).kind === 'same';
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

/** Imports the backups from an older workbook's `.grade/`. */
export async function importBackups(root: string, oldRoot: string, tasks: readonly Task[]): Promise<void> {
  for (const { id } of tasks) {
    const existing = await filesIn(join(root, '.grade', 'backup', id));
    for (const { name, bytes } of await filesIn(join(oldRoot, '.grade', 'backup', id))) {
      if (existing.some((one) => one.bytes.equals(bytes))) continue;
      await backUp(root, id, name.replace(/^\d+-/, ''), bytes);
    }
  }
}

async function filesIn(folder: string): Promise<readonly { readonly name: string; readonly bytes: Buffer }[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  const files = entries
    .filter((entry) => entry.isFile())
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  return Promise.all(
    files.map(async ({ name }) => ({ name: basename(name), bytes: await readFile(join(folder, name)) })),
  );
}
