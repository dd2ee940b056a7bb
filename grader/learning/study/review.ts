import * as v from 'valibot';
import { integerFrom, recordOf, typeGuard } from '../../base/schema.ts';

/** The ratings that learners give their own answers, on keys 1 to 4. */
export const grades = ['again', 'hard', 'good', 'easy'] as const;
export type Grade = (typeof grades)[number];

/** The spaced-repetition state of a question. Dates are ISO 8601 in UTC. */
export interface Review {
  /** When the question was last asked. */
  readonly asked: string;
  readonly due: string;
  /** Intervals are minutes in `learning` and `relearning`, and days in `review`. */
  readonly phase: 'learning' | 'review' | 'relearning';
  /** Index of the current learning or relearning step. */
  readonly step: number;
  /** Days until the probability of recall drops to 90%. */
  readonly stability: number;
  /** From 1 to 10. */
  readonly difficulty: number;
  /** How often the question was asked (`times`) and forgotten (`lapses`). */
  readonly times: number;
  readonly lapses: number;
}

/** Keyed by question slug. */
export type ReviewsOfTask = Readonly<Record<string, Review>>;

/** Computes the review state after an answer. `review` is undefined for a new question. */
export type ReviewScheduler = (review: Review | undefined, grade: Grade, now: Date) => Review;

/** Returns the review state that each rating would lead to. */
export function reviewsByGrade(
  schedule: ReviewScheduler,
  review: Review | undefined,
  now: Date,
): Readonly<Record<Grade, Review>> {
  return Object.fromEntries(grades.map((grade) => [grade, schedule(review, grade, now)])) as Record<Grade, Review>;
}

const date = v.pipe(
  v.string(),
  v.check((text) => /^\d{4}-\d\d-\d\dT/.test(text) && !Number.isNaN(Date.parse(text))),
);

/** Validates every field and its range, because the stored file may have been edited by hand. */
const storedReview = v.object({
  asked: date,
  due: date,
  phase: v.picklist(['learning', 'review', 'relearning']),
  step: integerFrom(0),
  stability: v.pipe(v.number(), v.minValue(0.001), v.maxValue(36_500)),
  difficulty: v.pipe(v.number(), v.minValue(1), v.maxValue(10)),
  times: integerFrom(0),
  lapses: integerFrom(0),
});

export const isReviewsOfTask = typeGuard<ReviewsOfTask>(recordOf(storedReview));
