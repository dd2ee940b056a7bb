import { join } from 'node:path';
import type { Results, Task, TaskResult } from '../../results/model.ts';
import { failedRuns } from '../../play/failed-runs.ts';
import { placeFile } from '../../support/replace-file.ts';
import { shortId } from '../../workbook/task-id.ts';
import { whyUnplayable } from './playable.ts';
import type { Session } from '../session.ts';

/** Writes a page for each task in which its failing runs can be played by hand. Answers with the file of each run, by its place in the report. */
export async function writePlayPages(
  session: Session,
  { tasks: results }: Results,
): Promise<ReadonlyMap<string, string>> {
  const { tasks } = await session.loadTasks();
  const pages = await Promise.all(
    results.map(async (result) => {
      const task = tasks.find(({ id }) => id === result.task);
      return task ? writePlayPage(session, task, result) : [];
    }),
  );
  return new Map(pages.flat());
}

async function writePlayPage(
  { root, toolkit }: Session,
  task: Task,
  result: TaskResult,
): Promise<readonly (readonly [string, string])[]> {
  const failed = failedRuns(result);
  if (failed.length === 0 || whyUnplayable(task) !== undefined) return [];
  // With the compiler, which no other command should wait for.
  const { renderPlay } = await import('../../play/play-page.ts');
  const file = join(root, '.grade', 'play', `${shortId(task.id)}.html`);
  const page = await renderPlay(root, task, toolkit, { failed });
  // Code that no longer loads, or a full disk: the report has all else.
  const isThere =
    typeof page === 'string' &&
    (await placeFile(file, page).then(
      () => true,
      () => false,
    ));
  return isThere ? failed.map(({ name }) => [name, file] as const) : [];
}
