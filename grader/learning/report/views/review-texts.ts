import type { ForwardReason, StudyHistory } from '../../study/history.ts';
import { stateOf } from '../../study/next-question.ts';
import type { Question } from '../../study/questions.ts';
import { grades, type Grade } from '../../study/review.ts';
import { plural } from '../../../base/text/plural.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-id.ts';
import { TEXT } from './shared-texts.ts';
import { formatTimeUntil } from './time-until.ts';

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
