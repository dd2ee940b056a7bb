import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { isConclusive, isInterruptedPass } from '../../../grading/results/verdicts.ts';
import { isReleasedStarter } from '../../../grading/workbook/released-starters.ts';
import { backupFolder } from '../../../learning/progress/backup.ts';
import { countStubs } from '../../../learning/progress/file-contents.ts';
import { keepWork, findLostWork, type WorkFile } from '../../../learning/progress/kept-work.ts';
import type { ByTask } from '../../../learning/progress/task-records.ts';
import { toSaveFailure } from '../../../learning/progress/task-store.ts';
import { lostWorkLines } from '../../../learning/report/terminal/notice-lines.ts';
import { loadStarter } from '../../../teaching/authoring/starter-of.ts';
import type { CommandContext } from '../command-context.ts';

const EXPORTED_FUNCTION = /^export (?:async )?function/gm;

export function workFileOf(root: string, task: Task): WorkFile {
  let starter: Promise<string | null> | undefined;
  return {
    root,
    task,
    isStarter: async (text) =>
      isReleasedStarter(text) ||
      (hasOnlyStubs(text) && text === (await (starter ??= loadStarter(root, task).catch(() => null)))),
  };
}

/** Rules out most files, because generating a starter takes half a second. */
function hasOnlyStubs(text: string): boolean {
  return countStubs(text) >= (text.match(EXPORTED_FUNCTION)?.length ?? 1);
}

/** Backs up the files' `contents`, as they were read before the grading. Prints a note if that fails. */
export async function keepGradedFiles(
  { root, terminal }: CommandContext,
  tasks: readonly Task[],
  contents: ByTask<Buffer>,
  results: readonly TaskResult[],
): Promise<void> {
  for (const task of tasks) {
    const bytes = contents[task.id];
    const result = results.find((one) => one.task === task.id && isConclusive(one) && !isInterruptedPass(one));
    try {
      if (bytes) await keepWork(workFileOf(root, task), bytes, result?.points);
    } catch (error) {
      return terminal.note(toSaveFailure('Your code was not backed up', backupFolder(root, task.id), error).sentence);
    }
  }
}

/** Returns the tasks whose graded work is no longer in their file. */
export async function findTasksWithLostWork({ root, loadTasks }: CommandContext): Promise<readonly Task[]> {
  const { tasks } = await loadTasks();
  const lost = await Promise.all(tasks.map((task) => findLostWork(workFileOf(root, task))));
  return tasks.filter((_, i) => lost[i]);
}

/** Returns the lines that offer lost work back, or none. */
export async function restoreOffer(context: CommandContext): Promise<readonly string[]> {
  const ids = (await findTasksWithLostWork(context)).map(({ id }) => id);
  return lostWorkLines(ids, context.terminal.width);
}

/** Prints the offer on stderr, so that it also accompanies a document on stdout. */
export async function offerLostWork(context: CommandContext): Promise<void> {
  const lines = await restoreOffer(context);
  for (const line of lines) context.terminal.note(line);
}
