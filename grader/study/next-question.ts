import { randomFor, shuffled as shuffle } from '../harness/kernel/random.ts';
import type { Question } from './questions.ts';
import type { Review } from './review.ts';

export type ReviewOf = (question: Question) => Review | undefined;

/** The first that is due, else the first that is new, in the order given; null when there is neither. */
export function nextQuestion(questions: readonly Question[], reviewOf: ReviewOf, now: Date): Question | null {
  return questions.find((one) => isDue(reviewOf(one), now)) ?? questions.find((one) => !reviewOf(one)) ?? null;
}

export function isDue(review: Review | undefined, now: Date): boolean {
  return review !== undefined && Date.parse(review.due) <= now.getTime();
}

/** When something of what was asked before will be due next; null when nothing was. */
export function nextDue(questions: readonly Question[], reviewOf: ReviewOf): Date | null {
  const dates = questions.flatMap((one) => reviewOf(one) ?? []).map(({ due }) => Date.parse(due));
  return dates.length === 0 ? null : new Date(Math.min(...dates));
}

/** Another order, which follows from the seed. */
export function shuffled(questions: readonly Question[], seed: number): readonly Question[] {
  return shuffle(questions, randomFor(seed, 'interview'));
}
