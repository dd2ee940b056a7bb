import { changedNotice } from '../views/progress-text.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

/** Formats the notice about files that have changed since they were graded, if there are any. */
export function changedLines(
  changed: readonly string[],
  { paint, width }: ReportOptions,
  indent = '',
): readonly string[] {
  if (changed.length === 0) return [];
  return ['', ...wrap(changedNotice(changed), width - indent.length).map((line) => indent + paint.warn(line))];
}
