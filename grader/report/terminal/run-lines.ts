import type { Results } from '../../results/model.ts';
import { plural } from '../../support/plural.ts';
import { linesOf } from './task-lines.ts';
import type { ReportOptions } from './paint.ts';
import { runView, type TaskView } from '../views/view.ts';
import { wrap } from './wrap.ts';

/** The report for a terminal; `tell` says how much of each task. */
export function runLines(
  result: Results,
  options: ReportOptions,
  tell: (task: TaskView, options: ReportOptions) => readonly string[] = linesOf,
): readonly string[] {
  const { paint, width } = options;
  const { title, hasManyTasks, tasks, interrupted, graderError } = runView(result, options.root);
  return [
    ...tasks.flatMap((task, index) => [...(index > 0 ? [''] : []), ...tell(task, options)]),
    ...(hasManyTasks ? ['', paint.strong(`${title} in ${plural(tasks.length, 'task')}.`)] : []),
    ...(interrupted ? ['', paint.warn(interrupted)] : []),
    ...(graderError ? ['', ...wrap(graderError, width).map(paint.bad)] : []),
  ];
}
