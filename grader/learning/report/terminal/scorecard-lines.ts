import type { ScorecardView } from '../views/scorecard-view.ts';
import type { ReportOptions } from './paint.ts';
import { padTo, readingWidth, widthOf, wrap } from './wrap.ts';

const GAP = '  ';

/** Formats the scorecard as a table. In a narrow window, each label gets a line of its own. */
export function scorecardLines(
  { title, headings, rows, notes }: ScorecardView,
  { width, paint }: ReportOptions,
): readonly string[] {
  const heading = { label: title, ...headings };
  const columnWidth = (column: keyof typeof heading): number =>
    Math.max(...[heading, ...rows].map((row) => widthOf(row[column])));
  const figuresOf = ({ value, reference }: typeof heading): string =>
    value.padStart(columnWidth('value')) + GAP + reference.padStart(columnWidth('reference'));
  const labelWidth = columnWidth('label') + 4 + GAP.length;
  const fits = labelWidth + widthOf(figuresOf(heading) + GAP) + columnWidth('difference') <= width;
  const rowLines = (label: string, figures: string, paintLabel = (text: string): string => text): readonly string[] =>
    fits ? [paintLabel(padTo(label, labelWidth)) + figures] : [paintLabel(label), `      ${figures}`];
  const painters = { good: paint.good, open: paint.warn, aside: paint.dim };
  return [
    '',
    ...rowLines(`  ${title}`, paint.dim(figuresOf(heading) + GAP + heading.difference), paint.strong),
    ...rows.flatMap((row) =>
      rowLines(`    ${row.label}`, figuresOf(row) + (row.difference && GAP + painters[row.tone](row.difference))),
    ),
    ...notes.flatMap((note) => wrap(note, readingWidth(width) - 4)).map((line) => `    ${paint.dim(line)}`),
  ];
}
