import type { Results } from '../../../grading/results/model.ts';
import { plural } from '../../../base/text/grammar.ts';
import { taskViewLines } from './task-lines.ts';
import type { ReportOptions } from './layout/paint.ts';
import { runView, type RunView, type TaskView } from '../views/view.ts';
import { wrap } from './layout/wrap.ts';

/** Formats the terminal report, using `formatTask` for each task. */
export function runLines(
  result: Results,
  options: ReportOptions,
  formatTask: (task: TaskView, options: ReportOptions) => readonly string[] = taskViewLines,
): readonly string[] {
  const view = runView(result, options.root);
  const reports = view.tasks.map((task) => formatTask(task, options));
  // Reports of one line form a list.
  const needsGap = (i: number): boolean => i > 0 && reports.slice(i - 1, i + 1).some(({ length }) => length > 1);
  return [...reports.flatMap((lines, i) => (needsGap(i) ? ['', ...lines] : lines)), ...runFooterLines(view, options)];
}

/** Formats the total of several tasks, and the reason if the results are incomplete. */
export function runFooterLines(
  { title, hasManyTasks, tasks, interrupted, graderError, referencesNotice }: RunView,
  { paint, width }: ReportOptions,
): readonly string[] {
  return [
    ...(hasManyTasks ? ['', paint.strong(`${title} in ${plural(tasks.length, 'task')}.`)] : []),
    ...(referencesNotice ? wrap(referencesNotice, width) : []),
    ...(interrupted ? ['', paint.warn(interrupted)] : []),
    ...(graderError ? ['', ...wrap(graderError, width).map(paint.bad)] : []),
  ];
}
