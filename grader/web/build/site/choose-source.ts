import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withPointsWithheld, withPublicTests, type HandoutOptions } from '../../../authoring/hand-out.ts';
import { createStatementAdapter, parseWithheldPoints } from '../../../authoring/learners-pages.ts';
import type { Task } from '../../../results/model.ts';
import { maxPointsOf } from '../../../results/total-points.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { hasArchive, loadArchive, type WorkbookArchive } from '../../../workbook/archive.ts';
import { discover } from '../../../workbook/discover.ts';
import type { SiteSource } from './site-source.ts';

/** The site of a full workbook, with the tests, solutions and walkthroughs that a hand-out with these options would have. */
export function sourceOfWorkbook(
  root: string,
  allTasks: readonly Task[],
  { publicOnly, solutions, walkthroughs = true }: HandoutOptions,
): SiteSource {
  const tasks = publicOnly ? allTasks.map(withPublicTests) : allTasks;
  const editLesson = (taskId: string, text: string): string => {
    const pointsIn = (list: readonly Task[]): number => maxPointsOf(list.filter(({ id }) => id === taskId));
    return createStatementAdapter({ points: pointsIn(tasks), allPoints: pointsIn(allTasks) })(text);
  };
  // A course that withholds tests or walkthroughs would not want to give the answers away.
  const allowsReveal = solutions && walkthroughs && !publicOnly;
  return {
    root,
    workbook: root,
    tasks,
    hasSolutions: solutions,
    allowsReveal,
    omitsWalkthroughs: !walkthroughs,
    omitsFuzzTargets: publicOnly,
    editLesson,
  };
}

/** The site of the hand-out in `folder`. Throws a `UsageError` if there is none, or if it is damaged. */
export async function sourceOfHandout(root: string, folder: string): Promise<SiteSource> {
  const archive = readArchive(folder);
  const { tasks, broken } = await discover(folder);
  if (broken.length > 0) throw new UsageError(broken.map(({ message }) => `In ${folder}, ${message}`).join('\n'));
  if (tasks.length === 0) throw new UsageError(`${folder} has no tasks. Build it again with \`npx grade handout\`.`);
  const hasSolutions = Object.keys(archive.designs ?? {}).length > 0;
  const { omitsWalkthroughs = false } = archive;
  return {
    root,
    workbook: folder,
    tasks: await Promise.all(tasks.map(upgradeManifest)),
    hasSolutions,
    omitsWalkthroughs,
  };
}

/** Adds `withheldPoints` to the task of a hand-out that an earlier release wrote. */
async function upgradeManifest(task: Task): Promise<Task> {
  if (task.manifest.withheldPoints !== undefined) return task;
  const statement = await readFile(join(task.folder, 'README.md'), 'utf8').catch(() => '');
  return withPointsWithheld(task, parseWithheldPoints(statement));
}

function readArchive(folder: string): WorkbookArchive {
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
