import { forwardReason, type StudyHistory, type ForwardReason, type ReviewLookup } from './history.ts';
import { coreFirst, shuffleQuestions, isDue, nextDue, nextQuestion } from './next-question.ts';
import type { Question } from './questions.ts';
import type { Grade, Review } from './review.ts';
import type { CardSelection } from './search/card-search.ts';

export interface DrillPlan<Q extends Question> {
  /** In the order in which to ask them. */
  readonly questions: readonly Q[];
  /** The questions to ask first, whether or not they are due. */
  readonly required?: readonly Q[];
}

export interface DrillOptions {
  readonly asksAll: boolean;
  readonly shuffleSeed?: number | undefined;
}

export function planDrill<Q extends Question>(
  { questions: selected, best }: CardSelection<Q>,
  { reviewOf }: StudyHistory,
  { asksAll, shuffleSeed }: DrillOptions,
): DrillPlan<Q> {
  if (shuffleSeed !== undefined) {
    const questions = shuffleQuestions(selected, shuffleSeed);
    return { questions, required: questions.filter((one) => asksAll || best.includes(one)) };
  }
  const questions = coreFirst(selected);
  // The least recently asked questions come first, so that an interrupted rehearsal continues where it stopped.
  const askedAtMs = (question: Q): number => new Date(reviewOf(question)?.asked ?? 0).getTime();
  return { questions, required: asksAll ? questions.toSorted((a, b) => askedAtMs(a) - askedAtMs(b)) : best };
}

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

/** Chooses the questions of one drill: the required ones, those brought forward, the due ones, then some new ones. */
export class DrillQueue<Q extends Question> {
  readonly #questions: readonly Q[];
  readonly #required: readonly Q[];
  readonly #deferredCount: number;
  readonly #storedReviewOf: ReviewLookup;
  readonly #reasons = new Map<Question, ForwardReason>();
  /** Oldest first. */
  readonly #answers: (RatedAnswer & { readonly question: Question })[] = [];

  constructor({ questions, required = [] }: DrillPlan<Q>, history: StudyHistory) {
    this.#required = required;
    for (const question of questions) {
      const reason = forwardReason(question, history);
      if (reason) this.#reasons.set(question, reason);
    }
    // The latest reason comes first.
    const timeOf = (question: Q): number => new Date(this.reasonOf(question)?.at ?? 0).getTime();
    const ordered = questions.toSorted((a, b) => timeOf(b) - timeOf(a));
    const unseen = [...new Set([...required, ...ordered])].filter((one) => !history.reviewOf(one));
    const deferred = new Set(unseen.slice(NEW_QUESTIONS_MAX).filter((one) => !required.includes(one)));
    this.#questions = ordered.filter((one) => !deferred.has(one));
    this.#deferredCount = deferred.size;
    this.#storedReviewOf = history.reviewOf;
  }

  /** Why the question is brought forward; null if it isn't, or once it has been answered. */
  reasonOf(question: Question): ForwardReason | null {
    return this.#answerTo(question) ? null : (this.#reasons.get(question) ?? null);
  }

  readonly reviewOf: ReviewLookup = (question) => this.#answerTo(question)?.review ?? this.#storedReviewOf(question);

  /** Returns the question to ask, or null if the drill is over. */
  next(now: Date): Q | null {
    return (
      this.#required.find((one) => !this.#answerTo(one)) ??
      this.#questions.find((one) => this.reasonOf(one) !== null) ??
      nextQuestion(this.#questions, this.reviewOf, now) ??
      this.#questions.find((one) => this.#isForgotten(one)) ??
      null
    );
  }

  record(question: Question, answer: RatedAnswer): void {
    this.#answers.push({ ...answer, question });
  }

  /** Forgets the last answer. The caller restores the stored review. */
  undo(): void {
    this.#answers.pop();
  }

  summary(now: Date): DrillSummary {
    const isLeft = (one: Q): boolean =>
      (this.#required.includes(one) && !this.#answerTo(one)) ||
      this.reasonOf(one) !== null ||
      !this.reviewOf(one) ||
      isDue(this.reviewOf(one), now) ||
      this.#isForgotten(one);
    return {
      answers: this.#answers.map(({ grade }) => grade),
      left: this.#questions.filter(isLeft).length,
      deferred: this.#deferredCount,
      next: nextDue(this.#questions, this.reviewOf),
    };
  }

  /** A question rated "again" is repeated before the drill ends, even if it is not due yet. */
  #isForgotten(question: Question): boolean {
    return this.#answerTo(question)?.grade === 'again';
  }

  #answerTo(question: Question): RatedAnswer | undefined {
    return this.#answers.findLast((answer) => answer.question === question);
  }
}
