import { escapeText } from '../../../base/text/escape.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { TaskStatus } from '../../progress/task-status.ts';
import { changedNotice, electivesNotice } from '../views/progress-text.ts';
import type { ReportOptions } from './layout/paint.ts';
import { wrap, wrapAfter } from './layout/wrap.ts';

/** Formats the notice about files that have changed since they were graded, if there are any. */
export function changedLines(
  changed: readonly string[],
  { paint, width }: ReportOptions,
  indent = '',
): readonly string[] {
  if (changed.length === 0) return [];
  return ['', ...wrap(changedNotice(changed), width - indent.length).map((line) => indent + paint.warn(line))];
}

/** Formats the suggestion to start or continue an elective, if there is one. */
export function electiveLines(
  statuses: readonly TaskStatus[],
  { width }: ReportOptions,
  indent = '',
): readonly string[] {
  const notice = electivesNotice(statuses);
  return notice === '' ? [] : ['', ...wrapAfter(indent, notice, width)];
}

const NAMES_MAX = 3;

/** Offers back the graded work of these tasks. */
export function lostWorkLines(ids: readonly string[], width: number): readonly string[] {
  if (ids.length === 0) return [];
  const names = ids.map((id) => escapeText(shortId(id)));
  const tasks = names.length > NAMES_MAX ? `${names.length} tasks` : formatList(names);
  return [
    ...wrap(`Your graded code for ${tasks} was overwritten or deleted, but a copy is kept.`, width),
    `To get it back: npx grade restore${names.length === 1 ? ` ${tasks}` : ''}`,
  ];
}
