import type { Discovery, Progress } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import {
  optionalStatuses,
  countedStatuses,
  nextTask,
  taskStatuses,
  type TaskStatus,
} from '../../progress/task-status.ts';
import { formatTasksDone, completionText, formatScore, scoreNotes, totalScore } from '../views/progress-text.ts';
import { changedLines } from './changed-lines.ts';
import { electiveLines } from './elective-lines.ts';
import type { ReportOptions } from './paint.ts';
import { padTo, widthOf, wrap } from './wrap.ts';
import { taskFolder } from '../../workbook/task-folders.ts';

/** Lists all tasks and electives with their progress, followed by the recommended next task. */
export function mapLines(
  { tasks, broken }: Discovery,
  progress: Progress,
  options: ReportOptions,
  changed: readonly string[] = [],
): readonly string[] {
  const { paint, width } = options;
  const statuses = taskStatuses(tasks, progress, changed);
  const [rows, electives] = [countedStatuses(statuses), optionalStatuses(statuses)];
  const lines = [
    `${paint.strong('The Consensus')}: ${formatTasksDone(rows, 'task')}, ${formatScore(totalScore(rows))}`,
  ];
  for (const subtrack of new Set(rows.map(({ task }) => task.manifest.subtrack))) {
    lines.push('', paint.strong(subtrack));
    lines.push(
      ...rows.filter(({ task }) => task.manifest.subtrack === subtrack).map((row) => rowLine(row, rows, options)),
    );
  }
  if (electives.length > 0)
    lines.push(
      '',
      `${paint.strong('Electives')} (not counted in the total)`,
      ...electives.map((row) => rowLine(row, electives, options)),
    );
  for (const { message } of broken) lines.push('', ...wrap(message, width).map(paint.bad));
  return [
    ...lines,
    '',
    ...nextLines(rows, options),
    ...electiveLines(statuses, options),
    ...changedLines(changed, options),
  ];
}

function rowLine(row: TaskStatus, rows: readonly TaskStatus[], { paint }: ReportOptions): string {
  const ids = Math.max(...rows.map(({ task }) => shortId(task.id).length));
  const titles = Math.max(...rows.map(({ task }) => widthOf(task.manifest.title)));
  const mark = row.isChanged
    ? paint.warn('?')
    : row.isDone
      ? paint.good('✓')
      : row.started
        ? paint.warn('~')
        : paint.dim('·');
  const points = `${String(row.last).padStart(3)} of ${row.max}`;
  return `  ${mark} ${padTo(shortId(row.task.id), ids)}  ${padTo(row.task.manifest.title, titles)}  ${row.isDone ? paint.good(points) : points}${scoreNotes(row)}`;
}

function nextLines(rows: readonly TaskStatus[], { paint, width }: ReportOptions): readonly string[] {
  const next = nextTask(rows);
  if (!next)
    return rows.length === 0
      ? ['There are no tasks in this workbook yet.']
      : wrap(completionText(rows), width).map(paint.good);
  const { task } = next;
  const text =
    `Next: ${shortId(task.id)} ${task.manifest.title}. Open ${taskFolder(task.id)}/${task.manifest.file} ` +
    `(lesson: README.md beside it), then run: npx grade ${shortId(task.id)}`;
  return wrap(text, width);
}
