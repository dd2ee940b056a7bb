import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { ForwardReason, StudyHistory } from '../../study/history.ts';
import { stateOf } from '../../study/next-question.ts';
import type { Question } from '../../study/questions.ts';
import { grades, type Grade } from '../../study/review.ts';
import { TEXT } from './shared-texts.ts';

/** Such as `2 due, 5 new`. */
export function describeCounts(questions: readonly Question[], history: StudyHistory, now: Date): string {
  const states = questions.map((question) => stateOf(question, history, now));
  const parts = Object.entries({ due: 'due', new: 'new', later: 'for later' }).flatMap(([state, label]) => {
    const count = states.filter((one) => one === state).length;
    return count === 0 ? [] : `${count} ${label}`;
  });
  return parts.join(', ');
}

/** `new`, `due`, or a time such as `in 3 days`. */
export function describeState(question: Question, history: StudyHistory, now: Date): string {
  const state = stateOf(question, history, now);
  const review = history.reviewOf(question);
  return state === 'later' && review ? `in ${formatTimeUntil(new Date(review.due), now)}` : state;
}

/** Doesn't name the mistake, because its title would give the answer away. */
export function describeReason(reason: ForwardReason): string {
  return reason.kind === 'quiz'
    ? 'Brought forward: you got a quiz question on this wrong.'
    : `Brought forward: the grader found a related mistake in your ${escapeText(shortId(reason.task))} code.`;
}

/** Such as `3 answers: 1 again, 2 good.` */
export function describeAnswers(answers: readonly Grade[]): string {
  const counts = grades
    .map((grade) => [grade, answers.filter((one) => one === grade).length] as const)
    .filter(([, count]) => count > 0);
  return answers.length === 0
    ? TEXT.nothingAnswered
    : `${plural(answers.length, 'answer')}: ${counts.map(([grade, count]) => `${count} ${grade}`).join(', ')}.`;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const MONTH_DAYS = 30;

/** Formats the time until `due`, such as `10 minutes` or `3 days`. Returns `now` if it isn't in the future. */
export function formatTimeUntil(due: Date, now: Date): string {
  const ms = due.getTime() - now.getTime();
  if (ms <= 0) return 'now';
  const minutes = Math.ceil(ms / MINUTE_MS);
  if (minutes < 60) return plural(minutes, 'minute');
  const hours = Math.round(ms / HOUR_MS);
  if (hours < 24) return plural(hours, 'hour');
  const days = Math.round(ms / DAY_MS);
  if (days < 2 * MONTH_DAYS) return plural(days, 'day');
  return days < 730 ? plural(Math.round(days / MONTH_DAYS), 'month') : plural(Math.round(days / 365), 'year');
}
