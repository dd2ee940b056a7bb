import { join } from 'node:path';
import { DOWNLOAD_INDEX, loadDownloadIndex } from '../progress/download-layout.ts';
import { checkSizes } from '../progress/import-limits.ts';
import type { Task } from '../../grading/results/model.ts';
import { writeFileWithParents } from '../../base/system/replace-file.ts';
import { UsageError } from '../../base/usage-error.ts';
import { taskFolder, taskIdOf } from '../../grading/workbook/task-folders.ts';
import { isRecordOrBackup, submissionPath, type SourceFile } from './import-source.ts';
import { isClutter } from '../../base/system/is-clutter.ts';

/** What `copyDownload` has left out. */
export interface SkippedFiles {
  /** The ids of tasks that this workbook lacks. */
  readonly unknownTasks: readonly string[];
  /** The paths of records and backups that can't be read. */
  readonly damaged: readonly string[];
}

/**
 * Copies the tasks' files, records and backups of a download of the site to the folder `target`, byte for byte. Returns
 * null if the files are no download, and throws a UsageError if it must be refused.
 */
export async function copyDownload(
  listed: readonly SourceFile[],
  tasks: readonly Task[],
  target: string,
): Promise<SkippedFiles | null> {
  const top = findTop(listed);
  if (top === null) return null;
  const files = listed.flatMap((file) =>
    file.path.startsWith(top) ? { ...file, path: file.path.slice(top.length) } : [],
  );
  const submissions = new Set(tasks.map(submissionPath));
  const wanted = files.filter(
    ({ path }) => path === DOWNLOAD_INDEX || submissions.has(path) || isRecordOrBackup(path, tasks),
  );
  checkSizes(wanted);
  const damaged: string[] = [];
  for (const [path, [file, duplicate]] of Map.groupBy(wanted, (one) => one.path)) {
    if (duplicate) throw new UsageError(`${path} is in the zip more than once. Download it again.`);
    const bytes = await file?.read();
    if (!bytes && submissions.has(path)) throw new UsageError(`${path} is damaged or a link. Download it again.`);
    if (!bytes) damaged.push(path);
    else if (path !== DOWNLOAD_INDEX) await writeFileWithParents(join(target, path), bytes);
    else if (loadDownloadIndex(Buffer.from(bytes).toString()).isNewer)
      throw new UsageError('It comes from a newer version of the site. Update this workbook first.');
  }
  const ids = files.flatMap(({ path }) => {
    const id = taskIdOf(path) ?? '';
    return path.startsWith(`${taskFolder(id)}/`) && !isClutter(id) ? id : [];
  });
  return { unknownTasks: [...new Set(ids).difference(new Set(tasks.map(({ id }) => id)))], damaged };
}

/** Finds the download at the top, or in its only folder if the learner has unpacked and repacked it. */
function findTop(files: readonly SourceFile[]): string | null {
  const paths = files.map(({ path }) => path);
  if (paths.includes(DOWNLOAD_INDEX)) return '';
  const [folder, ...others] = new Set(paths.map((path) => path.split('/')[0] ?? '').filter((name) => !isClutter(name)));
  return others.length === 0 && paths.includes(`${folder}/${DOWNLOAD_INDEX}`) ? `${folder}/` : null;
}
