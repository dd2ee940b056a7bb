import { join } from 'node:path';
import type { Results, Task, TaskResult } from '../../../grading/results/model.ts';
import { failedRuns } from '../../../learning/play/failed-runs.ts';
import { isStarter, readSource } from '../../../grading/runner/source/read-source.ts';
import { removeFile, writeFileWithParents } from '../../../base/system/replace-file.ts';
import { shortId } from '../../../grading/workbook/task-id.ts';
import { isPlayable } from './playable.ts';
import type { CommandContext } from '../command-context.ts';

/**
 * Writes an interactive page per task for stepping through its failing runs. Returns a map from each run's anchor in
 * the HTML report to its page's path.
 */
export async function writePlayPages(
  context: CommandContext,
  { tasks: results }: Results,
): Promise<ReadonlyMap<string, string>> {
  const { tasks } = await context.loadTasks();
  const pages = await Promise.all(
    results.map(async (result) => {
      const task = tasks.find(({ id }) => id === result.task);
      return task ? writePlayPage(context, task, result) : [];
    }),
  );
  return new Map(pages.flat());
}

async function writePlayPage(
  { root, toolkit }: CommandContext,
  task: Task,
  result: TaskResult,
): Promise<readonly (readonly [string, string])[]> {
  const failed = failedRuns(result);
  const file = join(root, '.grade', 'play', `${shortId(task.id)}.html`);
  // After a reset, the cluster would run the reference, which doesn't repeat the failure.
  if (
    failed.length === 0 ||
    !isPlayable(task) ||
    (await isStarter(await readSource(task.submission, task.submission)))
  ) {
    await removeFile(file).catch(() => undefined);
    return [];
  }
  // Imported on demand because it loads the compiler.
  const { renderPlay } = await import('../../web/build/play/play-page.ts');
  const page = await renderPlay(root, task, toolkit, { failed });
  // If the code no longer loads or the disk is full, skip the page. The report is still useful without it.
  const isWritten =
    typeof page === 'string' &&
    (await writeFileWithParents(file, page).then(
      () => true,
      () => false,
    ));
  return isWritten ? failed.map(({ name }) => [name, file] as const) : [];
}
