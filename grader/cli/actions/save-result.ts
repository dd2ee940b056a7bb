import { saveLastRun } from '../../report/last-run.ts';
import type { RunResult } from '../../results/model.ts';
import { saveDiagnosedMistakes } from '../../progress/practice-store.ts';
import { saveProgress } from '../../progress/progress.ts';
import type { ByTask } from '../../progress/task-records.ts';
import type { Session } from '../session.ts';

/**
 * Saves the learner's progress, last run and diagnosed mistakes, and prints a note for each that can't be saved.
 * Returns false only if the disk is full.
 */
export async function saveResult(
  { root, terminal, loadTasks }: Session,
  result: RunResult,
  hashes: ByTask<string>,
): Promise<boolean> {
  const { tasks } = await loadTasks();
  let hasDiskSpace = true;
  for (const failure of [await saveProgress(root, tasks, result, hashes), await saveLastRun(root, result)]) {
    if (failure === null) continue;
    terminal.note(failure.sentence);
    if (failure.isDiskFull) hasDiskSpace = false;
  }
  const warning = await saveDiagnosedMistakes(root, result.tasks, new Date());
  if (warning !== null) terminal.note(warning);
  return hasDiskSpace;
}
