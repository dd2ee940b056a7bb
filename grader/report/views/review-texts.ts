import { countsOf, isDue, type ReviewLookup } from '../../study/next-question.ts';
import type { Question } from '../../study/questions.ts';
import { grades, type Grade, type Review } from '../../study/review.ts';
import { plural } from '../../support/plural.ts';
import { formatTimeUntil } from './time-until.ts';

/** Such as `2 due, 5 new`. */
export function describeCounts(questions: readonly Question[], reviewOf: ReviewLookup, now: Date): string {
  const { due, fresh, later } = countsOf(questions, reviewOf, now);
  const counts = [
    [due, 'due'],
    [fresh, 'new'],
    [later, 'for later'],
  ] as const;
  const parts = counts.filter(([count]) => count > 0).map(([count, word]) => `${count} ${word}`);
  return parts.join(', ');
}

/** `new`, `due`, or a time such as `in 3 days`. */
export function describeReview(review: Review | undefined, now: Date): string {
  return !review ? 'new' : isDue(review, now) ? 'due' : `in ${formatTimeUntil(new Date(review.due), now)}`;
}

/** Such as `3 answers: 1 again, 2 good.` */
export function describeAnswers(answers: readonly Grade[]): string {
  const counts = grades
    .map((grade) => [grade, answers.filter((one) => one === grade).length] as const)
    .filter(([, count]) => count > 0);
  return answers.length === 0
    ? 'No questions answered.'
    : `${plural(answers.length, 'answer')}: ${counts.map(([grade, count]) => `${count} ${grade}`).join(', ')}.`;
}
