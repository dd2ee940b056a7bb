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

/** Validates every field and its range, because the stored file may have been edited by hand. */
export function isReview(value: unknown): value is Review {
  if (typeof value !== 'object' || value === null) return false;
  const { asked, due, phase, step, stability, difficulty, times, lapses } = value as Record<string, unknown>;
  return (
    isDate(asked) &&
    isDate(due) &&
    (phase === 'learning' || phase === 'review' || phase === 'relearning') &&
    [step, times, lapses].every((count) => Number.isInteger(count) && (count as number) >= 0) &&
    isBetween(stability, 0.001, 36_500) &&
    isBetween(difficulty, 1, 10)
  );
}

export function isReviewsOfTask(value: unknown): value is ReviewsOfTask {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && Object.values(value).every(isReview);
}

function isDate(value: unknown): boolean {
  return typeof value === 'string' && /^\d{4}-\d\d-\d\dT/.test(value) && !Number.isNaN(Date.parse(value));
}

function isBetween(value: unknown, min: number, max: number): boolean {
  return typeof value === 'number' && value >= min && value <= max;
}
