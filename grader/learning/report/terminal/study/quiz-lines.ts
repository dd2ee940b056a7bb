import { describeForm, type Feedback } from '../../../study/quiz/answer.ts';
import type { NumberedQuestion, Figure, HistoryFigure, LogsFigure } from '../../../study/quiz/question.ts';
import { TOPICS } from '../../../study/quiz/quiz-topics.ts';
import { serverName } from '../../../study/quiz/raft/model.ts';
import { range } from '../../../study/quiz/sampling.ts';
import { settingBlocks, type SettingBlock } from '../../views/quiz-texts.ts';
import type { ReportOptions } from '../layout/paint.ts';
import { readingWidth, wrap, wrapAfter, alignColumns, padTo, widthOf } from '../layout/wrap.ts';

const INDENT = '  ';
const QUOTE_MARGIN = `${INDENT}│ `;

export function quizParagraph(text: string, { width }: ReportOptions, marker = ''): readonly string[] {
  return wrapAfter(INDENT + marker, text, readingWidth(width));
}

export function quizQuestionLines(
  question: NumberedQuestion,
  count: number,
  options: ReportOptions,
): readonly string[] {
  const { number, topic, figures, prompt, form } = question;
  const { paint, width } = options;
  return separated([
    wrapAfter(`${number} of ${count}: `, TOPICS[topic].title, width).map(paint.strong),
    ...settingBlocks(question).map((block) => blockLines(block, options)),
    sideBySide(
      figures.map((figure) => figureLines(figure, width - INDENT.length)),
      width,
    ),
    [...quizParagraph(prompt, options).map(paint.strong), ...quizParagraph(describeForm(form), options).map(paint.dim)],
  ]);
}

function blockLines(block: SettingBlock, options: ReportOptions): readonly string[] {
  if (block.kind === 'list') return block.items.flatMap((item) => quizParagraph(item, options, '- '));
  if (block.kind === 'paragraph') return quizParagraph(block.text, options);
  const lines = wrap(block.text, readingWidth(options.width) - QUOTE_MARGIN.length);
  return lines.map((line) => QUOTE_MARGIN + options.paint.strong(line));
}

export function feedbackLines(
  { isCorrect, verdict, witnesses, misconception }: Feedback,
  lessonFolder: string | undefined,
  options: ReportOptions,
): readonly string[] {
  const { paint } = options;
  return separated([
    quizParagraph(verdict, options, isCorrect ? '✓ ' : '✗ ').map(isCorrect ? paint.good : paint.bad),
    witnesses.flatMap(({ text, events = [] }) => [
      ...quizParagraph(text, options, '- '),
      ...events.flatMap((event, i) => quizParagraph(event, options, `${INDENT}${i + 1}. `)),
    ]),
    misconception === undefined ? [] : quizParagraph(misconception, options),
    isCorrect || lessonFolder === undefined ? [] : [paint.dim(`${INDENT}Lesson: ${lessonFolder}/README.md`)],
  ]);
}

/** Puts as many figures beside each other as fit. */
function sideBySide(figures: readonly (readonly string[])[], width: number): readonly string[] {
  const columnWidth = Math.max(...figures.flat().map(({ length }) => length)) + 2 * INDENT.length;
  const perRow = Math.max(1, Math.floor((width + INDENT.length) / columnWidth));
  const rows = range(Math.ceil(figures.length / perRow)).map((i) => {
    const row = figures.slice(i * perRow, (i + 1) * perRow);
    const height = Math.max(...row.map(({ length }) => length));
    return range(height).map((line) => row.map((figure) => (figure[line] ?? '').padEnd(columnWidth)).join(''));
  });
  return separated(rows)
    .slice(1)
    .map((line) => (INDENT + line).trimEnd());
}

/** Puts a blank line before each block that has lines. */
function separated(blocks: readonly (readonly string[])[]): readonly string[] {
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
}

const COLUMNS_PER_TICK_MAX = 3;

/** Draws a quiz question's figure in monospaced text. */
export function figureLines(figure: Figure, width: number): readonly string[] {
  switch (figure.kind) {
    case 'logs':
      return logLines(figure);
    case 'history':
      return historyLines(figure, width);
    case 'table':
      return alignColumns([figure.columns, ...figure.rows]);
  }
}

function logLines({ title, logs }: LogsFigure): readonly string[] {
  const indexes = range(Math.max(...logs.map(({ length }) => length))).map((i) => ` ${i + 1} `);
  const rows = logs.map((log, server) => [serverName(server), log.map((term) => `[${term}]`).join('')]);
  return [...(title === undefined ? [] : [title]), ...alignColumns([['index', indexes.join('')], ...rows])];
}

/** The bars only illustrate the times, so a narrow terminal does without them. */
function historyLines({ operations }: HistoryFigure, width: number): readonly string[] {
  const labels = alignColumns(operations.map(({ label, start, end }) => [label, `${start} to ${end}`]));
  const labelWidth = Math.max(...labels.map(widthOf)) + 2;
  const ticks = Math.max(...operations.map(({ end }) => end));
  const scale = Math.min(COLUMNS_PER_TICK_MAX, Math.floor((width - labelWidth) / ticks));
  if (scale < 1) return labels;
  return operations.map(
    ({ start, end }, i) =>
      `${padTo(labels[i] ?? '', labelWidth + (start - 1) * scale)}├${'─'.repeat((end - start) * scale - 1)}┤`,
  );
}
