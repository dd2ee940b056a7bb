import { isDue, nextDue, nextQuestion, type ReviewLookup } from './next-question.ts';
import type { Question } from './questions.ts';
import type { Grade, Review } from './review.ts';

/** New questions are due again the next day, so this limit keeps that day's drill short. */
export const NEW_QUESTIONS_MAX = 10;

export interface RatedAnswer {
  readonly grade: Grade;
  readonly review: Review;
}

export interface DrillSummary {
  readonly answers: readonly Grade[];
  /** Number of questions remaining when the learner stopped. */
  readonly left: number;
  /** Number of new questions deferred to a later drill. */
  readonly deferred: number;
  /** The earliest due date among the questions asked. */
  readonly next: Date | null;
}

/** Chooses the questions of one spaced-repetition drill: the due ones, then some new ones. */
export class DrillQueue<Q extends Question> {
  readonly #questions: readonly Q[];
  readonly #deferredCount: number;
  readonly #storedReviewOf: ReviewLookup;
  readonly #answered = new Map<Question, RatedAnswer>();
  readonly #ratings: Grade[] = [];

  constructor(questions: readonly Q[], storedReviewOf: ReviewLookup) {
    const deferred = new Set(questions.filter((one) => !storedReviewOf(one)).slice(NEW_QUESTIONS_MAX));
    this.#questions = questions.filter((one) => !deferred.has(one));
    this.#deferredCount = deferred.size;
    this.#storedReviewOf = storedReviewOf;
  }

  readonly reviewOf: ReviewLookup = (question) =>
    this.#answered.get(question)?.review ?? this.#storedReviewOf(question);

  /** Returns the question to ask, or null if the drill is over. */
  next(now: Date): Q | null {
    return (
      nextQuestion(this.#questions, this.reviewOf, now) ?? this.#questions.find((one) => this.#isForgotten(one)) ?? null
    );
  }

  record(question: Question, answer: RatedAnswer): void {
    this.#ratings.push(answer.grade);
    this.#answered.set(question, answer);
  }

  summary(now: Date): DrillSummary {
    const isLeft = (one: Question): boolean =>
      !this.reviewOf(one) || isDue(this.reviewOf(one), now) || this.#isForgotten(one);
    return {
      answers: this.#ratings,
      left: this.#questions.filter(isLeft).length,
      deferred: this.#deferredCount,
      next: nextDue(this.#questions, this.reviewOf),
    };
  }

  /** A question rated "again" is repeated before the drill ends, even if it is not due yet. */
  #isForgotten(question: Question): boolean {
    return this.#answered.get(question)?.grade === 'again';
  }
}
