import { saveLastRun } from '../../../learning/progress/last-run.ts';
import { withDiagrams } from '../../../learning/report/diagram/with-diagrams.ts';
import { isConclusive, isSolved } from '../../../grading/results/verdicts.ts';
import type { Results, RunResult } from '../../../grading/results/model.ts';
import { saveDiagnosedMistakes } from '../../../learning/progress/practice-store.ts';
import { saveProgress } from '../../../learning/progress/progress.ts';
import type { ByTask } from '../../../learning/progress/task-records.ts';
import type { SaveFailure } from '../../../learning/progress/task-store.ts';
import { standingOfResult } from '../../../learning/report/views/standing.ts';
import { cacheStanding } from '../../../learning/report/standing-store.ts';
import type { CommandContext } from '../command-context.ts';

/**
 * Saves the learner's progress, last run and diagnosed mistakes, and prints a note for each that can't be saved.
 * Returns false only if the disk is full.
 */
export async function saveResult(
  { root, terminal, loadTasks }: CommandContext,
  result: RunResult,
  hashes: ByTask<string>,
): Promise<boolean> {
  const { tasks } = await loadTasks();
  let hasDiskSpace = true;
  for (const failure of [
    await saveProgress(root, tasks, result, hashes),
    await saveWithDiagrams(root, result, hashes),
  ]) {
    if (failure === null) continue;
    terminal.note(failure.sentence);
    if (failure.isDiskFull) hasDiskSpace = false;
  }
  for (const one of result.tasks.filter(isConclusive)) {
    const sourceHash = hashes[one.task];
    if (sourceHash !== undefined && !one.problem && !isSolved(one))
      await cacheStanding(root, one.task, { last: one.points, sourceHash }, standingOfResult(one));
  }
  const warning = await saveDiagnosedMistakes(root, result.tasks, new Date());
  if (warning !== null) terminal.note(warning);
  return hasDiskSpace;
}

/** Saves the last run, with diagrams in place of its traces. */
export async function saveWithDiagrams(
  root: string,
  { tasks }: Results,
  hashes?: ByTask<string>,
): Promise<SaveFailure | null> {
  return saveLastRun(root, { tasks: await Promise.all(tasks.filter(isConclusive).map(withDiagrams)) }, hashes);
}
