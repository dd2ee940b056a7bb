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
  /** Oldest first. Read them with `ratingsOf`, because releases up to 1.4.0 stored none. */
  readonly ratings?: readonly Rating[];
}

export interface Rating {
  readonly at: string;
  /** Unknown for a rating from a release that stored only its time. */
  readonly grade?: Grade;
}

/** Keeps `interview.json` within the size that an import accepts. */
export const RATINGS_KEPT = 30;

export function ratingsOf(review: Review | undefined): readonly Rating[] {
  return review ? (review.ratings ?? [{ at: review.asked }]) : [];
}

/** Keeps the later schedule and the ratings of both. Merging the same review again changes nothing. */
export function mergeReview(own: Review, imported: Review): Review {
  const later = imported.asked > own.asked ? imported : own;
  if (!own.ratings && !imported.ratings) return later;
  const byTime = Map.groupBy([...ratingsOf(own), ...ratingsOf(imported)], ({ at }) => Date.parse(at));
  const ratings = [...byTime]
    .sort(([a], [b]) => a - b)
    .flatMap(([, copies]) => copies.find(({ grade }) => grade) ?? copies.slice(0, 1));
  return {
    ...later,
    times: Math.max(own.times, imported.times, ratings.length),
    ratings: ratings.slice(-RATINGS_KEPT),
  };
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
  ratings: v.exactOptional(v.array(v.object({ at: date, grade: v.exactOptional(v.picklist(grades)) }))),
});

export const isReviewsOfTask = typeGuard<ReviewsOfTask>(recordOf(storedReview));
