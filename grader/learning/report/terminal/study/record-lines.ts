import type { PracticeRecord } from '../../views/practice-record.ts';
import { TEXT } from '../../views/shared-texts.ts';
import type { Layout } from '../layout/paint.ts';
import { alignColumns, cut, widthOf, wrap, wrapAfter } from '../layout/wrap.ts';

const INDENT = '  ';
const TITLE_WIDTH_MIN = 8;

/** Formats the record as two tables, with the command that practises each topic below its row. */
export function recordLines(record: PracticeRecord, { width, paint }: Layout): readonly string[] {
  const { summary, topics, periods, periodsNote, headings } = record;
  const [topicHeading = '', ...topicLines] = tableLines(width, [
    [headings.topic, headings.quiz, headings.seen, headings.due],
    ...topics.map(({ title, quiz, seen, due }) => [title, quiz.text, seen, String(due)]),
  ]);
  const [periodHeading = '', ...periodLines] = tableLines(width, [
    [headings.period, headings.quiz, headings.rated, headings.recalled],
    ...periods.map(({ title, quiz, rated, recalled }) => [title, quiz.text, String(rated), recalled.text]),
  ]);
  const details = (text: string | undefined): readonly string[] =>
    text ? wrapAfter(INDENT.repeat(2), text, width) : [];
  return [
    paint.strong(TEXT.yourPractice),
    ...wrap(summary, width),
    '',
    paint.dim(topicHeading),
    ...topics.flatMap(({ weakness, exercises }, i) => [
      topicLines[i] ?? '',
      ...details(weakness).map(paint.warn),
      ...details(exercises[0]?.command).map(paint.dim),
    ]),
    ...(periods.length > 0 ? ['', paint.dim(periodHeading), ...periodLines] : []),
    ...(periodsNote === '' ? [] : wrapAfter(INDENT, periodsNote, width)),
  ];
}

/** Shortens the first column until the table fits. */
function tableLines(width: number, rows: readonly (readonly string[])[]): readonly string[] {
  const othersWidth = Math.max(...alignColumns(rows.map(([, ...cells]) => [INDENT, ...cells])).map(widthOf));
  const titleWidth = Math.max(width - othersWidth, TITLE_WIDTH_MIN);
  return alignColumns(rows.map(([title = '', ...cells]) => [cut(title, titleWidth), ...cells])).map(
    (line) => INDENT + line,
  );
}
