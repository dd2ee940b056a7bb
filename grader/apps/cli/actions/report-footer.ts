import { findChangedTasks } from '../../../learning/progress/changed-files.ts';
import { isSolved, isNotWritten } from '../../../grading/results/verdicts.ts';
import type { RunResult } from '../../../grading/results/model.ts';
import { progressAfterRun } from '../../../learning/progress/scores.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { rulesOf } from '../../../learning/study/folds.ts';
import { readLesson, readTaskGoal } from '../../../learning/study/read-lesson.ts';
import { readQuestions } from '../../../learning/study/questions.ts';
import { proseLines } from '../../../learning/report/terminal/layout/prose-lines.ts';
import { solvedLines } from '../../../learning/report/terminal/solved-lines.ts';
import { solvedView } from '../../../learning/report/views/solved-view.ts';
import { nextTask, taskStatuses } from '../../../learning/progress/task-status.ts';
import type { CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { introductionLines } from './guide-pointers.ts';

/**
 * Returns the lines to print below a single task's report: the task's goal if nothing is implemented yet, or what to do
 * next if it is solved. `hasKeys` is true if watch mode's keyboard shortcuts are available.
 */
export async function reportFooter(
  { root, terminal, loadTasks }: CommandContext,
  { tasks: [result, ...others] }: RunResult,
  hasKeys = false,
): Promise<readonly string[]> {
  if (!result || others.length > 0) return [];
  const isUntouched = result.tests.length > 0 && result.tests.every(isNotWritten);
  if (!isUntouched && !isSolved(result)) return [];
  const options = reportOptions(root, terminal);
  const { tasks } = await loadTasks();
  const task = tasks.find(({ id }) => id === result.task);
  if (!task) return [];
  const progress = await readProgress(root);
  if (isUntouched) return ['', ...proseLines(readTaskGoal(task), options), ...introductionLines(progress, options)];
  const changed = (await findChangedTasks(root, tasks, progress)).filter((id) => id !== task.id);
  // Include the current result, which has not been saved yet.
  const statuses = taskStatuses(tasks, progressAfterRun(tasks, progress, [result]), changed);
  const next = nextTask(statuses);
  const goal = next ? readTaskGoal(next.task) : '';
  const lines = solvedLines(
    solvedView(root, result, await readQuestions([task]), tasks),
    { statuses, rules: rulesOf(readLesson(task)), next, goal },
    hasKeys,
    options,
  );
  return result.scorecard ? ['', ...lines] : lines;
}
