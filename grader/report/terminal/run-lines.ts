import type { Results } from '../../results/model.ts';
import { plural } from '../../support/plural.ts';
import { taskViewLines } from './task-lines.ts';
import type { ReportOptions } from './paint.ts';
import { runView, type TaskView } from '../views/view.ts';
import { wrap } from './wrap.ts';

/** Formats the terminal report, using `formatTask` for each task. */
export function runLines(
  result: Results,
  options: ReportOptions,
  formatTask: (task: TaskView, options: ReportOptions) => readonly string[] = taskViewLines,
): readonly string[] {
  const { paint, width } = options;
  const { title, hasManyTasks, tasks, interrupted, graderError } = runView(result, options.root);
  return [
    ...tasks.flatMap((task, index) => [...(index > 0 ? [''] : []), ...formatTask(task, options)]),
    ...(hasManyTasks ? ['', paint.strong(`${title} in ${plural(tasks.length, 'task')}.`)] : []),
    ...(interrupted ? ['', paint.warn(interrupted)] : []),
    ...(graderError ? ['', ...wrap(graderError, width).map(paint.bad)] : []),
  ];
}
