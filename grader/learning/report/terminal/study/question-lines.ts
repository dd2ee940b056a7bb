import { inlineText } from '../../../../base/markdown/markdown.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import type { DrillSummary } from '../../../study/drill-queue.ts';
import { forwardReason, type ForwardReason, type StudyHistory } from '../../../study/history.ts';
import { groupByLesson, type Lesson } from '../../../study/lesson.ts';
import type { Question } from '../../../study/questions.ts';
import { grades, type Grade, type Review } from '../../../study/review.ts';
import {
  describeAnswers,
  describeCounts,
  describeReason,
  describeState,
  formatTimeUntil,
} from '../../views/review-texts.ts';
import { TEXT } from '../../views/shared-texts.ts';
import type { ReportOptions } from '../layout/paint.ts';
import { proseLines } from '../layout/prose-lines.ts';
import { padTo, readingWidth, widthOf, wrap } from '../layout/wrap.ts';

const STATE_WIDTH = 15;

function countsText(
  questions: readonly Question[],
  history: StudyHistory,
  now: Date,
  { paint }: ReportOptions,
): string {
  return `${paint.strong(plural(questions.length, 'question'))}: ${describeCounts(questions, history, now)}.`;
}

/** Formats the introduction to an interview drill. `newLimit` is null if all new questions will be asked. */
export function welcomeLines(
  questions: readonly Question[],
  history: StudyHistory,
  now: Date,
  options: ReportOptions,
  newLimit: number | null,
): readonly string[] {
  const instructions =
    'Answer aloud or type your answer; it is not graded. Press Enter to see the model answer, then rate your own.';
  const counts = countsText(questions, history, now, options);
  return [
    newLimit === null ? counts : `${counts} New ones come ${newLimit} at a time.`,
    ...wrap(instructions, readingWidth(options.width)),
  ];
}

interface QuestionStatus {
  readonly review: Review | undefined;
  readonly reason: ForwardReason | null;
  /** The number of remaining questions, including this one. */
  readonly left: number;
}

/** Formats a question without its answer. */
export function questionLines(
  { lesson, question, isCore }: Question,
  { review, reason, left }: QuestionStatus,
  options: ReportOptions,
): readonly string[] {
  const { paint, width } = options;
  const title = headingOf(lesson);
  const right = `${isCore ? 'core, ' : ''}${review ? `asked ${plural(review.times, 'time')} before` : 'new'}, ${left} to go`;
  const gap = readingWidth(width) - widthOf(title) - widthOf(right);
  const head =
    gap < 2 ? [paint.strong(title), paint.dim(right)] : [paint.strong(title) + ' '.repeat(gap) + paint.dim(right)];
  return [
    '',
    ...head,
    ...(reason ? wrap(describeReason(reason), readingWidth(width)).map((line) => paint.warn(line)) : []),
    '',
    ...wrap(inlineText(question), readingWidth(width) - 2).map((line) => `  ${paint.strong(line)}`),
    '',
  ];
}

/** Formats the model answer, its lesson and the task that demonstrates it. */
export function answerLines({ lesson, answer }: Question, options: ReportOptions): readonly string[] {
  const name = shortId(lesson.id);
  const page = `${lesson.folder}/README.md`;
  const pointer =
    lesson.taskLabel === null ? `Lesson: ${page}` : `${name} demonstrates this: npx grade ${name} (lesson: ${page})`;
  return [
    '',
    ...proseLines(answer, options),
    '',
    ...wrap(pointer, readingWidth(options.width) - 2).map((line) => `  ${options.paint.dim(line)}`),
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
  const remaining = left > 0 ? `${left} more to go: run the same command to continue.` : `${TEXT.drillFinished}.`;
  const later = left === 0 && next !== null ? ` The next is due in ${formatTimeUntil(next, now)}.` : '';
  const more =
    left === 0 && deferred > 0
      ? ` ${deferred} new ones are left for another day; run the same command to continue now.`
      : '';
  return ['', ...wrap(`${describeAnswers(answers)} ${remaining}${later}${more}`, readingWidth(width))];
}

/** Formats the sentence of `readWeakestTopics` as a paragraph of its own. */
export function weakestTopicsLines(sentence: string | null, { width }: ReportOptions): readonly string[] {
  return sentence === null ? [] : ['', ...wrap(sentence, readingWidth(width))];
}

/** Formats the message shown when no question is due or new. */
export function nothingDueLines(
  questions: readonly Question[],
  next: Date,
  now: Date,
  { width }: ReportOptions,
): readonly string[] {
  const text = `Nothing is due: ${questions.length === 1 ? 'the question is' : `all ${questions.length} questions are`} scheduled for later, the next in ${formatTimeUntil(next, now)}. To practise anyway, run \`npx grade interview\` with your selection and --all.`;
  return wrap(text, readingWidth(width));
}

/** Lists the questions by lesson with their due times, without answers. */
export function questionListLines(
  questions: readonly Question[],
  history: StudyHistory,
  now: Date,
  options: ReportOptions,
): readonly string[] {
  return [
    countsText(questions, history, now, options),
    ...groupByLesson(questions).flatMap(({ lesson, members }) => [
      '',
      options.paint.strong(headingOf(lesson)),
      ...members.flatMap((one) => listEntryLines(one, history, now, options)),
    ]),
  ];
}

function listEntryLines(
  question: Question,
  history: StudyHistory,
  now: Date,
  { width, paint }: ReportOptions,
): readonly string[] {
  const state = describeState(question, history, now);
  const reason = forwardReason(question, history);
  const textWidth = readingWidth(width) - STATE_WIDTH - 2;
  const lines = [
    ...wrap(`${question.isCore ? '[core] ' : ''}${inlineText(question.question)}`, textWidth),
    ...(reason ? wrap(describeReason(reason), textWidth).map((line) => paint.dim(line)) : []),
  ];
  const label = paintState(state, paint) + padTo('', STATE_WIDTH - state.length);
  return lines.map((line, i) => `  ${i === 0 ? label : padTo('', STATE_WIDTH)}${line}`);
}

function headingOf({ id, title, taskLabel }: Lesson): string {
  return escapeText(taskLabel === null ? title : `${shortId(id)} ${title}`);
}

function paintState(state: string, paint: ReportOptions['paint']): string {
  return state === 'due' ? paint.warn(state) : state === 'new' ? paint.good(state) : paint.dim(state);
}
