import { getOwn } from '../progress/task-records.ts';
import { practiceOf, type PracticeRecords } from '../progress/weak-spots.ts';
import { explainsMistake } from './explains-mistake.ts';
import type { Question } from './questions.ts';
import type { Review } from './review.ts';

/** Returns an interview question's spaced-repetition state; undefined if it was never answered. */
export type ReviewLookup = (question: Question) => Review | undefined;

/** What is known about a learner's answers and mistakes. */
export interface StudyHistory {
  readonly reviewOf: ReviewLookup;
  readonly practice: PracticeRecords;
}

/** Why a question is asked ahead of its schedule. */
export type ForwardReason =
  | { readonly kind: 'quiz'; readonly at: string }
  | { readonly kind: 'mistake'; readonly at: string; readonly task: string; readonly mistake: string };

/** Returns the question's latest wrong quiz answer or diagnosed mistake, unless it has been reviewed since. */
export function forwardReason(question: Question, { reviewOf, practice }: StudyHistory): ForwardReason | null {
  const wrongAnswers = practiceOf(practice, question.lesson.id)
    .answers.filter(({ card, isCorrect }) => card === question.slug && !isCorrect)
    .map(({ at }): ForwardReason => ({ kind: 'quiz', at }));
  const diagnoses = question.mistakes.flatMap((mistake) =>
    Object.entries(practice).flatMap(([task, { mistakes }]): ForwardReason[] => {
      const at = getOwn(mistakes, mistake);
      return at === undefined || !explainsMistake(question, mistake, task)
        ? []
        : [{ kind: 'mistake', at, task, mistake }];
    }),
  );
  const [latest] = [...wrongAnswers, ...diagnoses].sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
  return latest && !isReviewedSince(reviewOf(question), latest.at) ? latest : null;
}

export function isReviewedSince(review: Review | undefined, time: string, delayMs = 0): boolean {
  return review !== undefined && Date.parse(review.asked) >= Date.parse(time) + delayMs;
}
