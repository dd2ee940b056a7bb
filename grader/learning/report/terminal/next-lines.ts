import type { TaskStatus } from '../../progress/task-status.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plural, formatList } from '../../../base/text/grammar.ts';
import { proseLines } from './layout/prose-lines.ts';
import { formatScore } from '../views/progress-text.ts';
import { changedLines } from './notice-lines.ts';
import type { ReportOptions } from './layout/paint.ts';
import { padTo, readingWidth, widthOf, wrap } from './layout/wrap.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';

/** The recommendation of what to work on next. */
export interface NextTaskAdvice {
  /** Null when all tasks are done, or when there are none. */
  readonly next: TaskStatus | null;
  /** Shown if there is no next task. */
  readonly completion: string;
  /** Folder names of the next task's unsolved prerequisites. */
  readonly missing: readonly string[];
  /** Those of its prerequisites that the edition leaves out. */
  readonly omitted?: readonly string[];
  /** Ids of the tasks whose file has changed since it was graded. */
  readonly changed: readonly string[];
  /** The opening of the next task's statement, as Markdown. */
  readonly goal: string;
  /** How many interview questions are due. */
  readonly due: number;
}

const LABEL_WIDTH = 13;

/** Formats the next task with its prerequisites and goal, and the number of interview questions due. */
export function nextLines(
  { next, completion, missing, omitted = [], changed, goal, due }: NextTaskAdvice,
  options: ReportOptions,
): readonly string[] {
  const { paint, width } = options;
  const availableWidth = readingWidth(width);
  const questions = `${plural(due, 'interview question')} ${due === 1 ? 'is' : 'are'} due: npx grade interview`;
  return [
    ...(next
      ? taskLines(next, reasonFor(next, missing, omitted), goal, options)
      : wrap(completion, availableWidth).map(paint.good)),
    ...changedLines(changed, options),
    ...(due > 0 ? ['', ...wrap(questions, availableWidth)] : []),
  ];
}

function taskLines(next: TaskStatus, reason: string, goal: string, options: ReportOptions): readonly string[] {
  const { task, max } = next;
  const availableWidth = readingWidth(options.width);
  const left = `Next: ${shortId(task.id)} ${escapeText(task.manifest.title)}`;
  const right = next.started ? formatScore(next) : plural(max, 'point');
  const beginning = proseLines(goal, options);
  const pointers = [
    ['Lesson', `${taskFolder(task.id)}/README.md`],
    ['Your file', `${taskFolder(task.id)}/${task.manifest.file}`],
    ['Run', `npx grade watch ${shortId(task.id)}`],
  ] as const;
  return [
    options.paint.strong(left) + ' '.repeat(Math.max(2, availableWidth - widthOf(left) - widthOf(right))) + right,
    ...(reason === '' ? [] : wrap(reason, availableWidth - 2).map((line) => `  ${line}`)),
    '',
    ...(beginning.length > 0 ? [...beginning, ''] : []),
    ...pointers.map(([label, target]) => `  ${padTo(`${label}:`, LABEL_WIDTH - 2)}${target}`),
  ];
}

function reasonFor({ task, started }: TaskStatus, missing: readonly string[], omitted: readonly string[]): string {
  const needs = task.manifest.needs.filter((id) => !omitted.includes(id));
  return [
    ...(started ? [`For a hint about its last failure, run npx grade hint ${shortId(task.id)}.`] : []),
    ...(needs.length > 0 ? [`It builds on ${formatTaskList(needs)}.`] : []),
    ...(missing.length > 0
      ? [`You can start before you solve ${formatTaskList(missing)}: the grader supplies any code that it needs.`]
      : []),
    ...(omitted.length > 0
      ? [
          `This edition leaves out ${formatTaskList(omitted)}: the grader supplies any code that this task needs from there.`,
        ]
      : []),
  ].join(' ');
}

function formatTaskList(ids: readonly string[]): string {
  return formatList(ids.map(shortId));
}
