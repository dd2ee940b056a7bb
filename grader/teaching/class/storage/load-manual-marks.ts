import type { Task } from '../../../grading/results/model.ts';
import { attemptedIn, countedTaskPoints, taskPointsOf } from '../marking/mark-totals.ts';
import type { ClassSettings, ManualMark } from './settings.ts';
import { readAllStored } from './stored.ts';

/**
 * Returns the manual marks of the class in `folder`, each with its total. Release 1.1.0 and its predecessors stored
 * none, so it is inferred from the folder's results. This needs the workbook, so `readSettings` can't do it.
 */
export async function loadManualMarks(
  folder: string,
  settings: ClassSettings,
  workbookTasks: readonly Task[],
): Promise<readonly ManualMark[]> {
  const { manualMarks = [], submissions } = settings;
  if (manualMarks.every(({ taskPoints }) => taskPoints)) return manualMarks;
  const results = await readAllStored(folder, submissions);
  const current = taskPointsOf(workbookTasks);
  // After an interrupted run, the results that differ from the workbook are the older ones.
  const changed = results
    .flatMap(({ tasks }) => tasks)
    .flatMap(({ result: { task, maxPoints } }) => (maxPoints === current[task] ? [] : [[task, maxPoints] as const]));
  const points = { ...current, ...Object.fromEntries(changed) };
  const taskPoints = countedTaskPoints(settings, results.flatMap(attemptedIn), workbookTasks, points);
  return manualMarks.map((mark) => (mark.taskPoints ? mark : { ...mark, taskPoints, isTotalInferred: true }));
}
