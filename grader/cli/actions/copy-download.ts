import { realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { folderTree } from '../../class/uploads/folder-tree.ts';
import { isClutter, type SubmissionTree } from '../../class/uploads/tree.ts';
import { zipTree } from '../../class/uploads/zip-tree.ts';
import { DOWNLOAD_INDEX, IMPORT_BYTES_MAX, isNewerDownload } from '../../progress/download-layout.ts';
import { RECORD_FILES } from '../../study/import-records.ts';
import type { Task } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { writeFileWithParents } from '../../support/replace-file.ts';
import { UsageError } from '../../support/usage-error.ts';
import { ELECTIVES, taskFolder } from '../../workbook/task-folders.ts';

/**
 * Copies the tasks' files, records and backups of a download of the site, zipped or unpacked, to the folder `target`.
 * Returns a message for each thing that it leaves out, or null if `path` is not a download. Throws a UsageError if the
 * download is unreadable. Messages call the download `name`.
 */
export async function copyDownload(
  path: string,
  name: string,
  tasks: readonly Task[],
  target: string,
): Promise<readonly string[] | null> {
  const refuse = (why: string): UsageError => new UsageError(`${name} was not imported. ${escapeText(why)}`);
  const tree = await openTree(path).catch((error: unknown) => {
    throw refuse((error as Error).message);
  });
  if (!tree) return null;
  try {
    const top = await findTop(tree);
    if (!top) return null;
    const names = async (folder: string): Promise<readonly string[]> =>
      (await tree.names([...top, ...folder.split('/')])) ?? [];
    const skipped: string[] = [];
    let totalBytes = 0;
    const copy = async (file: string, isRequired: boolean): Promise<void> => {
      const text = await tree.read([...top, ...file.split('/')], file);
      if (typeof text !== 'string') {
        if (isRequired) throw refuse(text.message);
        skipped.push(`${escapeText(file)} was skipped: it is damaged, empty or larger than 1 MiB.`);
        return;
      }
      totalBytes += Buffer.byteLength(text);
      if (totalBytes > IMPORT_BYTES_MAX)
        throw refuse('It has more than 64 MiB of work. Remove the folder .grade/backup from it.');
      await writeFileWithParents(join(target, file), text);
    };

    const index = await tree.read([...top, ...DOWNLOAD_INDEX.split('/')], DOWNLOAD_INDEX);
    if (typeof index === 'string' && isNewerDownload(index))
      throw refuse('It comes from a newer version of the site. Update this workbook first.');
    for (const file of await names('.grade')) if (RECORD_FILES.includes(file)) await copy(`.grade/${file}`, false);
    for (const { id, manifest } of tasks) {
      if ((await names(taskFolder(id))).includes(manifest.file)) await copy(`${taskFolder(id)}/${manifest.file}`, true);
      for (const file of await names(`.grade/backup/${id}`))
        if (!isClutter(file)) await copy(`.grade/backup/${id}/${file}`, false);
    }
    for (const id of [...(await names('tasks')), ...(await names(`tasks/${ELECTIVES}`))])
      if (id !== ELECTIVES && !isClutter(id) && !tasks.some((task) => task.id === id))
        skipped.push(`${escapeText(taskFolder(id))} was skipped: this workbook has no ${escapeText(id)}.`);
    return skipped;
  } finally {
    tree.close();
  }
}

/** Returns null unless `path` is a folder or is named like a zip. */
async function openTree(path: string): Promise<SubmissionTree | null> {
  const found = await stat(path).catch(() => null);
  if (found?.isDirectory()) return folderTree(await realpath(path));
  return found?.isFile() && /\.zip$/i.test(path) ? zipTree(await realpath(path), 'Download it again') : null;
}

/** Finds the download at the top, or in the only folder if the learner has unpacked and repacked it. */
async function findTop(tree: SubmissionTree): Promise<readonly string[] | null> {
  const [folder = '', index = ''] = DOWNLOAD_INDEX.split('/');
  const names = ((await tree.names([])) ?? []).filter((name) => !isClutter(name));
  for (const top of names.length === 1 ? [[], names] : [[]])
    if ((await tree.names([...top, folder]))?.includes(index)) return top;
  return null;
}
