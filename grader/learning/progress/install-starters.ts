import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { compareWithStarter, replaceWork } from './replace-work.ts';
import { writeFileWithParents } from '../../base/system/replace-file.ts';
import { ARCHIVE_PATH, loadArchive, unpackArchive } from '../../grading/workbook/archive.ts';
import { isReleasedStarter } from '../../grading/workbook/released-starters.ts';
import { taskIdOf } from '../../grading/workbook/task-folders.ts';

/** A copy of the workbook archive (the learner edition's packed files) as of the last installation. */
const INSTALLED_ARCHIVE = '.grade/laid-out';

/**
 * Writes the archive's starters, the stub files that learners edit, into the task folders. Only missing files
 * are written and, once per archive version, unmodified older starters. Returns an error message, or null.
 *
 * The learner edition ships without these files, so that unpacking an update over it can't overwrite the learner's
 * work.
 */
export async function installStarters(root: string): Promise<string | null> {
  const [currentBytes, previousBytes] = await Promise.all(
    [ARCHIVE_PATH, INSTALLED_ARCHIVE].map((file) => readFile(join(root, file)).catch(() => null)),
  );
  if (!currentBytes) return null;
  const starters = Object.entries(loadArchive(root)?.starters ?? {});
  if (previousBytes?.equals(currentBytes) && starters.every(([file]) => existsSync(join(root, file)))) return null;
  const previousArchive = previousBytes && unpackArchive(previousBytes);
  for (const [file, starter] of starters) {
    const path = join(root, file);
    const { kind } = await compareWithStarter(path, starter);
    // Only the previous archive has the older starters of a course's own tasks.
    const previousStarter = previousArchive?.starters[file] ?? starter;
    const isOutdated =
      kind === 'outdated' || (kind === 'differs' && (await compareWithStarter(path, previousStarter)).kind === 'same');
    if (kind !== 'missing' && !isOutdated) continue;
    const isStarter = (text: string): Promise<boolean> =>
      Promise.resolve(text === previousStarter || isReleasedStarter(text));
    const result = await replaceWork(
      { root, task: { id: taskIdOf(file) ?? '', submission: path }, isStarter },
      starter,
    );
    if ('problem' in result) return `${file}: ${result.problem}`;
  }
  try {
    await writeFileWithParents(join(root, INSTALLED_ARCHIVE), currentBytes);
  } catch {
    // Harmless: the starters are installed, and the next run checks them again.
  }
  return null;
}
