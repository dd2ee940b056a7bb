import type { StepsView } from '../views/steps-view.ts';
import { paintMark, type ReportOptions } from './paint.ts';
import { wrap, wrapAfter } from './wrap.ts';

/** Formats the current step and the list of all steps. */
export function stepListLines({ heading, rows }: StepsView, { width, paint }: ReportOptions): readonly string[] {
  return [
    '',
    ...wrapAfter('  ', heading, width).map(paint.strong),
    ...rows.flatMap(({ label, ...row }) => wrapAfter(`    ${paintMark(row, paint)} `, label, width, '      ')),
  ];
}

/** Formats the current step and how much passes, for a screen that needs its space for a failure. */
export function stepSummaryLines({ heading, tally }: StepsView, { width }: ReportOptions): readonly string[] {
  return wrap(tally === '' ? heading : `${heading} (${tally})`, width);
}
