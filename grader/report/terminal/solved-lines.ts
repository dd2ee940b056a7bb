import { inlineText } from '../../support/inline-text.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { TaskStanding } from '../../progress/task-standing.ts';
import { escapeText } from '../../support/escape.ts';
import type { ReportOptions } from './paint.ts';
import { plural } from '../../support/plural.ts';
import type { SolvedView } from '../views/solved-view.ts';
import { firstLines, readingWidth, widthOf, wrap } from './wrap.ts';

const GOAL_LINES = 3;

export interface Onward {
  readonly standings: readonly TaskStanding[];
  /** Null when all is solved. */
  readonly next: TaskStanding | null;
  /** How the statement of the next task begins, as Markdown. */
  readonly goal: string;
}

/** What stands below a task that is solved: other designs, interview questions, and the next task. At a desk with keys, these lead there. */
export function solvedLines(
  { designs, solution, questions, interview }: SolvedView,
  { standings, next, goal }: Onward,
  hasKeys: boolean,
  options: ReportOptions,
): readonly string[] {
  const { paint, width } = options;
  const room = readingWidth(width) - 4;
  const part = (title: string, key: string, command: string, lines: readonly string[]): readonly string[] => {
    const way = hasKeys ? `key ${key}` : command;
    const gap = Math.max(2, room + 2 - widthOf(title) - widthOf(way));
    return ['', `  ${paint.strong(title)}${' '.repeat(gap)}${way}`, ...lines.map((line) => `    ${line}`)];
  };
  const done = standings.filter(({ isDone }) => isDone).length;
  return [
    `  ${paint.good(`✓ Solved. That makes ${done} of ${plural(standings.length, 'task')}.`)}`,
    ...(designs === '' ? [] : part('Other designs are right, too', 's', solution, wrap(designs, room))),
    ...(questions.length === 0
      ? []
      : part(
          'Interviewers ask',
          'i',
          interview,
          questions.flatMap((question) => wrap(inlineText(question), room)),
        )),
    ...(next
      ? part(
          `Next: ${shortId(next.task.id)} ${escapeText(next.task.manifest.title)}`,
          'n',
          `npx grade watch ${shortId(next.task.id)}`,
          goal === '' ? [] : firstLines(inlineText(goal.replaceAll('\n', ' ')), room, GOAL_LINES),
        )
      : ['', `  ${paint.good('All tasks are solved.')}`]),
  ];
}
