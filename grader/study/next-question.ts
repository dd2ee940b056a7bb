import { randomFor, shuffled as shuffle } from '../harness/kernel/random.ts';
import type { Question } from './questions.ts';
import type { Review } from './review.ts';

/** Returns an interview question's spaced-repetition state; undefined if it was never answered. */
export type ReviewLookup = (question: Question) => Review | undefined;

/** Returns the first due question, otherwise the first new one, otherwise null. */
export function nextQuestion<Q extends Question>(questions: readonly Q[], reviewOf: ReviewLookup, now: Date): Q | null {
  return (
    questions.find((question) => isDue(reviewOf(question), now)) ??
    questions.find((question) => !reviewOf(question)) ??
    null
  );
}

export function isDue(review: Review | undefined, now: Date): boolean {
  return review !== undefined && Date.parse(review.due) <= now.getTime();
}

/** Returns the earliest due date, or null if no question has been answered. */
export function nextDue(questions: readonly Question[], reviewOf: ReviewLookup): Date | null {
  const dates = questions.flatMap((question) => reviewOf(question) ?? []).map(({ due }) => Date.parse(due));
  return dates.length === 0 ? null : new Date(Math.min(...dates));
}

/** Counts the interview questions that are due for review, new, and scheduled for later. */
export function countsOf(
  questions: readonly Question[],
  reviewOf: ReviewLookup,
  now: Date,
): { readonly due: number; readonly fresh: number; readonly later: number } {
  const due = questions.filter((one) => isDue(reviewOf(one), now)).length;
  const fresh = questions.filter((one) => !reviewOf(one)).length;
  return { due, fresh, later: questions.length - due - fresh };
}

export function shuffleQuestions<Q extends Question>(questions: readonly Q[], seed: number): readonly Q[] {
  return shuffle(questions, randomFor(seed, 'interview'));
}
