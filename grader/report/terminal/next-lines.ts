import type { TaskStanding } from '../../progress/task-standing.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import { proseLines } from './prose-lines.ts';
import type { ReportOptions } from './paint.ts';
import { padTo, readingWidth, widthOf, wrap } from './wrap.ts';

/** Where to go on. */
export interface WayOn {
  /** Null when all tasks are done, or when there are none. */
  readonly next: TaskStanding | null;
  /** Folder names of the tasks that it needs and that aren't done. */
  readonly missing: readonly string[];
  /** How its statement begins, as Markdown. */
  readonly goal: string;
  /** How many interview questions are due. */
  readonly due: number;
}

const LABEL_WIDTH = 13;

/** The next task and what it builds on, how its statement begins, and what else is due. */
export function nextLines({ next, missing, goal, due }: WayOn, options: ReportOptions): readonly string[] {
  const { paint, width } = options;
  const room = readingWidth(width);
  const questions = `${plural(due, 'interview question')} ${due === 1 ? 'is' : 'are'} due: npx grade interview`;
  return [
    ...(next ? taskLines(next, missing, goal, options) : [paint.good('All tasks are solved.')]),
    ...(due > 0 ? ['', ...wrap(questions, room)] : []),
  ];
}

function taskLines(
  next: TaskStanding,
  missing: readonly string[],
  goal: string,
  options: ReportOptions,
): readonly string[] {
  const { task, best, max } = next;
  const room = readingWidth(options.width);
  const left = `Next: ${shortId(task.id)} ${escapeText(task.manifest.title)}`;
  const right = next.started ? `${best} of ${plural(max, 'point')}` : plural(max, 'point');
  const reason = reasonFor(next, missing);
  const beginning = proseLines(goal, options);
  const places = [
    ['Statement', `tasks/${task.id}/README.md`],
    ['You write', `tasks/${task.id}/${task.manifest.file}`],
    ['Then', `npx grade watch ${shortId(task.id)}`],
  ] as const;
  return [
    options.paint.strong(left) + ' '.repeat(Math.max(2, room - widthOf(left) - widthOf(right))) + right,
    ...(reason === '' ? [] : wrap(reason, room - 2).map((line) => `  ${line}`)),
    '',
    ...(beginning.length > 0 ? [...beginning, ''] : []),
    ...places.map(([label, place]) => `  ${padTo(`${label}:`, LABEL_WIDTH - 2)}${place}`),
  ];
}

function reasonFor({ task, started }: TaskStanding, missing: readonly string[]): string {
  const { needs } = task.manifest;
  return [
    ...(started ? [`You have begun it: npx grade hint ${shortId(task.id)} gives a hint at its last failure.`] : []),
    ...(needs.length > 0 ? [`It builds on ${listed(needs)}.`] : []),
    ...(missing.length > 0
      ? [`Until you have solved ${listed(missing)}, the grader uses its own solution there.`]
      : []),
  ].join(' ');
}

function listed(ids: readonly string[]): string {
  const names = ids.map(shortId);
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}` : names.join('');
}
