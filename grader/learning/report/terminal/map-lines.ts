import type { Discovery, Progress } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import {
  optionalStatuses,
  countedStatuses,
  nextTask,
  taskStatuses,
  type TaskStatus,
} from '../../progress/task-status.ts';
import { formatTasksDone, completionText, formatScore, scoreNotes, totalScore } from '../views/progress-text.ts';
import type { StandingSummary } from '../views/standing.ts';
import { groupTasks } from '../views/task-groups.ts';
import { changedLines, electiveLines } from './notice-lines.ts';
import type { Paint, ReportOptions } from './layout/paint.ts';
import { padTo, widthOf, wrap, wrapAfter } from './layout/wrap.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { TEXT } from '../views/shared-texts.ts';

export interface TaskMap {
  readonly lines: readonly string[];
  /** The first of `lines`: the total and the tasks, without the advice that follows. */
  readonly list: readonly string[];
  /** The line that names each task, by its id. */
  readonly rows: ReadonlyMap<string, string>;
}

/** Lists all tasks and electives with their progress, followed by the recommended next task. `standings` is by task id. */
export function taskMap(
  { tasks, broken }: Discovery,
  progress: Progress,
  options: ReportOptions,
  changed: readonly string[] = [],
  standings: ReadonlyMap<string, StandingSummary> = new Map(),
): TaskMap {
  const { paint, width } = options;
  const statuses = taskStatuses(tasks, progress, changed);
  const [rows, electives] = [countedStatuses(statuses), optionalStatuses(statuses)];
  const rowLines = new Map<string, string>();
  const taskLines = (row: TaskStatus, peers: readonly TaskStatus[]): readonly string[] => {
    const standing = standings.get(row.task.id);
    const line = rowLine(row, peers, standing, options);
    rowLines.set(row.task.id, line);
    return [line, ...(standing ? standingLines(standing, options) : [])];
  };
  const lines = [
    `${paint.strong('The Consensus')}: ${formatTasksDone(rows, 'task')}, ${formatScore(totalScore(rows))}`,
  ];
  for (const { title, note, rows: members } of groupTasks(statuses)) {
    lines.push('', paint.strong(title) + (note && ` (${note})`));
    lines.push(...members.flatMap((row) => taskLines(row, rows.includes(row) ? rows : electives)));
  }
  for (const { message } of broken) lines.push('', ...wrap(message, width).map(paint.bad));
  const advice = [
    ...nextLines(rows, standings, options),
    ...electiveLines(statuses, options),
    ...changedLines(changed, options),
  ];
  return { lines: [...lines, '', ...advice], list: lines, rows: rowLines };
}

function rowLine(
  row: TaskStatus,
  rows: readonly TaskStatus[],
  standing: StandingSummary | undefined,
  { paint }: ReportOptions,
): string {
  const ids = Math.max(...rows.map(({ task }) => shortId(task.id).length));
  const titles = Math.max(...rows.map(({ task }) => widthOf(task.manifest.title)));
  const mark = markOf(row, standing, paint);
  const points = `${String(row.last).padStart(3)} of ${row.max}`;
  return `  ${mark} ${padTo(shortId(row.task.id), ids)}  ${padTo(row.task.manifest.title, titles)}  ${row.isDone ? paint.good(points) : points}${scoreNotes(row)}`;
}

function markOf(
  { isChanged, isDone, started }: TaskStatus,
  standing: StandingSummary | undefined,
  paint: Paint,
): string {
  if (isChanged) return paint.warn('?');
  if (isDone) return paint.good('✓');
  if (standing?.state === 'failing') return paint.bad('✗');
  if (standing?.state === 'planned') return paint.warn('!');
  return started || (standing && standing.state !== 'not-begun') ? paint.warn('~') : paint.dim('·');
}

function standingLines(
  { state, step, mistake, question }: StandingSummary,
  { paint, width }: ReportOptions,
): readonly string[] {
  const indented = (text: string): readonly string[] => (text === '' ? [] : wrapAfter('      ', text, width));
  return [
    ...indented(step === '' && state === 'failing' ? 'It fails. Grade it to see why.' : step).map(paint.dim),
    ...indented(mistake && `${TEXT.mostLikely}: ${mistake}`),
    ...indented(question && `A planned failure: ${question}`),
  ];
}

function nextLines(
  rows: readonly TaskStatus[],
  standings: ReadonlyMap<string, StandingSummary>,
  { paint, width }: ReportOptions,
): readonly string[] {
  const next = nextTask(rows);
  if (!next) return rows.length === 0 ? [TEXT.noTasks] : wrap(completionText(rows), width).map(paint.good);
  const { task } = next;
  const text =
    `Next: ${shortId(task.id)} ${task.manifest.title}. Open ${taskFolder(task.id)}/${task.manifest.file} ` +
    `(lesson: README.md beside it), then run: npx grade ${shortId(task.id)}`;
  const isFailing = standings.get(task.id)?.state === 'failing';
  return [...wrap(text, width), ...(isFailing ? wrap(`For a hint: npx grade hint ${shortId(task.id)}`, width) : [])];
}
