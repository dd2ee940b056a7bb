import type { ReviewLookup } from '../../study/next-question.ts';
import type { DrillSummary } from '../../study/drill-queue.ts';
import type { Question } from '../../study/questions.ts';
import { grades, type Grade, type Review } from '../../study/review.ts';
import { inlineText } from '../../support/inline-text.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import { proseLines } from './prose-lines.ts';
import type { ReportOptions } from './paint.ts';
import { describeAnswers, describeCounts, describeReview } from '../views/review-texts.ts';
import { formatTimeUntil } from '../views/time-until.ts';
import { padTo, readingWidth, widthOf, wrap } from './wrap.ts';
import { taskFolder } from '../../workbook/task-folders.ts';

const STATE_WIDTH = 15;

function countsText(
  questions: readonly Question[],
  reviewOf: ReviewLookup,
  now: Date,
  { paint }: ReportOptions,
): string {
  return `${paint.strong(plural(questions.length, 'question'))}: ${describeCounts(questions, reviewOf, now)}.`;
}

/** Formats the introduction to an interview drill. `newLimit` is null if all new questions will be asked. */
export function welcomeLines(
  questions: readonly Question[],
  reviewOf: ReviewLookup,
  now: Date,
  options: ReportOptions,
  newLimit: number | null,
): readonly string[] {
  const instructions =
    'Answer aloud or type your answer; it is not graded. Press Enter to see the model answer, then rate your own.';
  const counts = countsText(questions, reviewOf, now, options);
  return [
    newLimit === null ? counts : `${counts} New ones come ${newLimit} at a time.`,
    ...wrap(instructions, readingWidth(options.width)),
  ];
}

/** Formats a question without its answer. `left` counts the remaining questions, including this one. */
export function questionLines(
  { task, question }: Question,
  review: Review | undefined,
  left: number,
  options: ReportOptions,
): readonly string[] {
  const { paint, width } = options;
  const title = `${shortId(task.id)} ${escapeText(task.manifest.title)}`;
  const right = `${review ? `asked ${plural(review.times, 'time')} before` : 'new'}, ${left} to go`;
  const gap = readingWidth(width) - widthOf(title) - widthOf(right);
  const head =
    gap < 2 ? [paint.strong(title), paint.dim(right)] : [paint.strong(title) + ' '.repeat(gap) + paint.dim(right)];
  return [
    '',
    ...head,
    '',
    ...wrap(inlineText(question), readingWidth(width) - 2).map((line) => `  ${paint.strong(line)}`),
    '',
  ];
}

/** Formats the model answer and the task that demonstrates it. */
export function answerLines({ task, answer }: Question, options: ReportOptions): readonly string[] {
  const taskPointer = `${shortId(task.id)} demonstrates this: npx grade ${shortId(task.id)} (lesson: ${taskFolder(task.id)}/README.md)`;
  return [
    '',
    ...proseLines(answer, options),
    '',
    ...wrap(taskPointer, readingWidth(options.width) - 2).map((line) => `  ${options.paint.dim(line)}`),
    '',
  ];
}

/** Formats the four self-grading keys, each with the time until the question would be due again. */
export function gradeLines(
  reviews: Readonly<Record<Grade, Review>>,
  now: Date,
  { width }: ReportOptions,
): readonly string[] {
  const keys = grades.map((grade, i) => `${i + 1} ${grade} (${formatTimeUntil(new Date(reviews[grade].due), now)})`);
  const line = `  ${keys.join('  ')}`;
  return widthOf(line) <= width ? [line] : keys.map((key) => `  ${key}`);
}

/** Formats the summary at the end of a drill. */
export function drillSummaryLines(
  { answers, left, deferred, next }: DrillSummary,
  now: Date,
  { width }: ReportOptions,
): readonly string[] {
  const remaining = left > 0 ? `${left} more to go: run the same command to continue.` : 'That is all for now.';
  const later = left === 0 && next !== null ? ` The next is due in ${formatTimeUntil(next, now)}.` : '';
  const more =
    left === 0 && deferred > 0
      ? ` ${deferred} new ones are left for another day; run the same command to continue now.`
      : '';
  return ['', ...wrap(`${describeAnswers(answers)} ${remaining}${later}${more}`, readingWidth(width))];
}

/** Formats the message shown when no question is due or new. */
export function nothingDueLines(
  questions: readonly Question[],
  next: Date,
  now: Date,
  { width }: ReportOptions,
): readonly string[] {
  const pages = [...new Set(questions.map(({ task }) => `${taskFolder(task.id)}/interview.md`))];
  const where = pages.length === 1 ? (pages[0] ?? '') : 'the interview.md of each task';
  const text = `Nothing is due: ${questions.length === 1 ? 'the question is' : `all ${questions.length} questions are`} scheduled for later, the next in ${formatTimeUntil(next, now)}. To study anyway, open ${where}.`;
  return wrap(text, readingWidth(width));
}

/** Lists the questions by task with their due times, without answers. */
export function questionListLines(
  questions: readonly Question[],
  reviewOf: ReviewLookup,
  now: Date,
  options: ReportOptions,
): readonly string[] {
  const tasks = [...new Set(questions.map(({ task }) => task))];
  return [
    countsText(questions, reviewOf, now, options),
    ...tasks.flatMap((task) => [
      '',
      options.paint.strong(`${shortId(task.id)} ${escapeText(task.manifest.title)}`),
      ...questions
        .filter((one) => one.task === task)
        .flatMap((one) => listEntryLines(one, reviewOf(one), now, options)),
    ]),
  ];
}

function listEntryLines(
  { question }: Question,
  review: Review | undefined,
  now: Date,
  { width, paint }: ReportOptions,
): readonly string[] {
  const state = describeReview(review, now);
  const lines = wrap(inlineText(question), readingWidth(width) - STATE_WIDTH - 2);
  return lines
    .map((line, i) => `  ${padTo(i === 0 ? state : '', STATE_WIDTH)}${line}`)
    .map((line, i) => (i === 0 ? line.replace(state, paintState(state, paint)) : line));
}

function paintState(state: string, paint: ReportOptions['paint']): string {
  return state === 'due' ? paint.warn(state) : state === 'new' ? paint.good(state) : paint.dim(state);
}
