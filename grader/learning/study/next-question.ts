import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import { forwardReason, type ReviewLookup, type StudyHistory } from './history.ts';
import type { Question } from './questions.ts';
import type { Review } from './review.ts';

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

/** A question that is brought forward is due, whatever its schedule says. */
export function stateOf(question: Question, history: StudyHistory, now: Date): 'due' | 'new' | 'later' {
  const review = history.reviewOf(question);
  if (isDue(review, now) || forwardReason(question, history)) return 'due';
  return review ? 'later' : 'new';
}

/** Puts the core questions first. They take turns by lesson, so that the first drills cover the whole workbook. */
export function coreFirst<Q extends Question>(questions: readonly Q[]): readonly Q[] {
  const core = questions.filter(({ isCore }) => isCore);
  const turnOf = (question: Q): number =>
    core.filter(({ lesson }) => lesson.id === question.lesson.id).indexOf(question);
  return [...core.toSorted((a, b) => turnOf(a) - turnOf(b)), ...questions.filter(({ isCore }) => !isCore)];
}

export function shuffleQuestions<Q extends Question>(questions: readonly Q[], seed: number): readonly Q[] {
  return shuffled(questions, randomFor(seed, 'interview'));
}
