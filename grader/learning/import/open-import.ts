import { join } from 'node:path';
import { checkSizes } from '../progress/import-limits.ts';
import type { Discovery, Task } from '../../grading/results/model.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { copyDownload, type SkippedFiles } from './copy-download.ts';
import { isRecordOrBackup, listFolder, listZip, submissionPath, type SourceFile } from './import-source.ts';

export interface ImportPath {
  readonly path: string;
  readonly isFile: boolean;
  /** This workbook's tasks. */
  readonly tasks: readonly Task[];
  /** An empty folder, for the copy of a download. */
  readonly scratch: string;
}

/** A folder that is laid out like a workbook, and within the limits of an import. */
export interface OpenedImport extends SkippedFiles {
  readonly root: string;
  readonly discovery: Discovery;
}

/** The files that describe an older workbook's tasks. */
const TASK_DESCRIPTION = /^tasks\/.*\/(?:task\.json|contract\.ts|hidden\/[^/]*\.json)$/;

/**
 * Opens an older workbook or a download of the site, or returns null if the path is neither. Throws a UsageError if the
 * import must be refused. It doesn't change this workbook, so a refusal leaves nothing half imported.
 */
export async function openImport({ path, isFile, tasks, scratch }: ImportPath): Promise<OpenedImport | null> {
  if (isFile && !/\.zip$/i.test(path)) return null;
  const files = await (isFile ? listZip(path) : listFolder(path));
  const workbook = isFile ? null : await discoverWithinLimits(path, files, tasks);
  if (workbook) return { root: path, discovery: workbook, unknownTasks: [], damaged: [] };
  const skipped = await copyDownload(files, tasks, scratch);
  if (!skipped) return null;
  const copied = tasks.map(({ id, manifest }) => {
    const folder = join(scratch, taskFolder(id));
    return { id, manifest, folder, submission: join(folder, manifest.file) };
  });
  return { root: scratch, discovery: { tasks: copied, broken: [] }, ...skipped };
}

async function discoverWithinLimits(
  root: string,
  files: readonly SourceFile[],
  tasks: readonly Task[],
): Promise<Discovery | null> {
  checkSizes(files.filter(({ path }) => TASK_DESCRIPTION.test(path)));
  const discovery = await discover(root);
  if (discovery.tasks.length + discovery.broken.length === 0) return null;
  const submissions = new Set([...discovery.tasks, ...(discovery.withdrawn ?? [])].map(submissionPath));
  checkSizes(files.filter(({ path }) => submissions.has(path) || isRecordOrBackup(path, tasks)));
  return discovery;
}
