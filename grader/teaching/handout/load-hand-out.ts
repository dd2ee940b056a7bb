import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { UsageError } from '../../base/usage-error.ts';
import { hasArchive, loadArchive, type PublishedArchive } from '../../grading/workbook/archive.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { withPointsWithheld } from './hand-out.ts';

export interface LoadedHandout {
  readonly archive: PublishedArchive;
  readonly tasks: readonly Task[];
}

/** Migrates and validates the hand-out in `folder`. Throws a `UsageError` if there is none, or if it is damaged. */
export async function loadHandout(folder: string): Promise<LoadedHandout> {
  const archive = readArchive(folder);
  const { tasks, broken } = await discover(folder);
  if (broken.length > 0) throw new UsageError(broken.map(({ message }) => `In ${folder}, ${message}`).join('\n'));
  if (tasks.length === 0) throw new UsageError(`${folder} has no tasks. Build it again with \`npx grade handout\`.`);
  return { archive, tasks: await Promise.all(tasks.map(withStatedPoints)) };
}

/** Before task.json had `withheldPoints`, only the lesson stated them. */
async function withStatedPoints(task: Task): Promise<Task> {
  if (task.manifest.withheldPoints !== undefined) return task;
  const lesson = await readFile(join(task.folder, 'README.md'), 'utf8').catch(() => '');
  const [, points = 0, allPoints = 0] = /gives (\d+) of \1 here, and (\d+) of \2 with all tests/.exec(lesson) ?? [];
  return withPointsWithheld(task, Number(allPoints) - Number(points));
}

function readArchive(folder: string): PublishedArchive {
  try {
    const archive = loadArchive(folder);
    if (archive) return archive;
  } catch {
    // The message below covers a damaged archive.
  }
  throw new UsageError(
    hasArchive(folder)
      ? `The hand-out in ${folder} is damaged. Build it again with \`npx grade handout\`.`
      : `${folder} is not a hand-out. Give --from a folder that \`npx grade handout\` or \`npx grade init\` wrote.`,
  );
}
