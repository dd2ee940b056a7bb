import { inlineText } from '../../../base/markdown/markdown.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { optionalStatuses, countedStatuses, changedTasks, type TaskStatus } from '../../progress/task-status.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { formatTasksDone, completionText } from '../views/progress-text.ts';
import { changedLines, electiveLines } from './notice-lines.ts';
import type { ReportOptions } from './layout/paint.ts';
import { proseLines } from './layout/prose-lines.ts';
import { comparisonOffer, type SolvedView } from '../views/solved-view.ts';
import { firstLines, readingWidth, widthOf, wrap } from './layout/wrap.ts';

const GOAL_LINES = 3;

export interface ProgressAfterSolving {
  /** The learner's progress on every task. */
  readonly statuses: readonly TaskStatus[];
  /** The solved lesson's rules, as Markdown. */
  readonly rules: string;
  /** Null when all tasks are solved. */
  readonly next: TaskStatus | null;
  /** The opening of the next task's statement, as Markdown. */
  readonly goal: string;
}

/**
 * Formats the footer of a solved task: the lesson's rules, what else to do with the task, and the next task.
 * With `hasKeys`, shows watch-mode keys instead of commands.
 */
export function solvedLines(
  { otherDesignCount, solution, question, interview, fuzz, store, hasWithheldTests }: SolvedView,
  { statuses, rules, next, goal }: ProgressAfterSolving,
  hasKeys: boolean,
  options: ReportOptions,
): readonly string[] {
  const { paint, width } = options;
  const availableWidth = readingWidth(width) - 4;
  const section = (title: string, key: string | null, command: string, lines: readonly string[]): readonly string[] => {
    const action = hasKeys && key !== null ? `key ${key}` : command;
    const gap = Math.max(2, availableWidth + 2 - widthOf(title) - widthOf(action));
    // Watch mode omits the previews to fit a small window.
    const preview = hasKeys ? [] : lines;
    return [`  ${paint.strong(title)}${' '.repeat(gap)}${action}`, ...preview.map((line) => `    ${line}`)];
  };
  const offers = [
    ...(store === undefined ? [] : section('Use your store', null, store, [])),
    ...(otherDesignCount === null ? [] : section(comparisonOffer(otherDesignCount), 's', solution, [])),
    ...(fuzz === undefined ? [] : section('Search for remaining bugs', null, fuzz, [])),
    ...(question === null
      ? []
      : section('Interview questions', 'i', interview, wrap(inlineText(question), availableWidth))),
  ];
  const changed = changedTasks(statuses);
  const electives = optionalStatuses(statuses);
  const counts = [
    formatTasksDone(countedStatuses(statuses), 'task'),
    ...(electives.some(({ isDone }) => isDone) ? [formatTasksDone(electives, 'elective')] : []),
  ];
  return [
    ...wrap(`✓ ${hasWithheldTests ? '' : 'Solved. '}${counts.join(', ')}.`, width - 2).map(
      (line) => `  ${paint.good(line)}`,
    ),
    ...(rules === '' ? [] : ['', `  ${paint.strong('What to remember')}`, ...proseLines(rules, options)]),
    ...(offers.length === 0 ? [] : ['', ...offers]),
    '',
    ...(next
      ? section(
          `Next: ${shortId(next.task.id)} ${escapeText(next.task.manifest.title)}`,
          'n',
          `npx grade watch ${shortId(next.task.id)}`,
          goal === '' ? [] : firstLines(inlineText(goal.replaceAll('\n', ' ')), availableWidth, GOAL_LINES),
        )
      : wrap(completionText(statuses), width - 2).map((line) => `  ${paint.good(line)}`)),
    ...electiveLines(statuses, options, '  '),
    ...changedLines(changed, options, '  '),
  ];
}
