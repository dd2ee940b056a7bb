import { backupFolder } from '../../../learning/progress/backup.ts';
import { keepWork } from '../../../learning/progress/kept-work.ts';
import type { ByTask } from '../../../learning/progress/task-records.ts';
import { toSaveFailure } from '../../../learning/progress/task-store.ts';
import { isConclusive, isInterruptedPass } from '../../../grading/results/is-conclusive.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import type { CommandContext } from '../command-context.ts';
import { workFileOf } from './work-file.ts';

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
