import type { TaskStatus } from '../../progress/task-status.ts';
import { electivesNotice } from '../views/progress-text.ts';
import type { ReportOptions } from './paint.ts';
import { wrapAfter } from './wrap.ts';

/** Formats the suggestion to start or continue an elective, if there is one. */
export function electiveLines(
  statuses: readonly TaskStatus[],
  { width }: ReportOptions,
  indent = '',
): readonly string[] {
  const notice = electivesNotice(statuses);
  return notice === '' ? [] : ['', ...wrapAfter(indent, notice, width)];
}
