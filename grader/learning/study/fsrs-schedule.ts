import { dateChrono, defineScheduler, Rating, State } from 'ts-fsrs';
import {
  schedulerDesiredRetentionMiddleware,
  schedulerLearningStepsMiddleware,
  schedulerMonotonicIntervalMiddleware,
} from 'ts-fsrs/middlewares';
import { FSRS6_DEFAULT_WEIGHTS, FSRS6Model } from 'ts-fsrs/models/fsrs-6';
import { RATINGS_KEPT, ratingsOf, type Review, type ReviewScheduler } from './review.ts';

const ratings = { again: Rating.Again, hard: Rating.Hard, good: Rating.Good, easy: Rating.Easy } as const;
const states = { learning: State.Learning, review: State.Review, relearning: State.Relearning } as const;

// Stored reviews hold FSRS-6's memory state. Another model would need each question's past answers, and older reviews lack them.
// The library's `DefaultScheduler` would add all its models to the site's bundle.
const definition = defineScheduler({ model: FSRS6Model, chrono: dateChrono }).use(
  schedulerDesiredRetentionMiddleware,
  schedulerLearningStepsMiddleware,
  schedulerMonotonicIntervalMiddleware,
);

type Card = ReturnType<ReturnType<typeof definition.create>['newCard']>;

/**
 * Creates an FSRS-6 scheduler (Ye 2022, "free spaced repetition scheduler") with default parameters. It has no fuzzing,
 * so the same answers give the same dates.
 */
export function createFsrsScheduler(): ReviewScheduler {
  const scheduler = definition.create({
    config: {
      weights: FSRS6_DEFAULT_WEIGHTS,
      desiredRetention: 0.9,
      // The time between two answers is counted in UTC calendar days.
      fractionalDays: false,
      enableShortTerm: true,
      learningSteps: ['1m', '10m'],
      relearningSteps: ['10m'],
      numRelearningSteps: 1,
    },
  });
  return (review, grade, now) => {
    const before = review ? toCard(review, now) : scheduler.newCard({ now });
    const { card } = scheduler.review({ card: before, grade: ratings[grade], now });
    const isLapse = review?.phase === 'review' && grade === 'again';
    return {
      asked: now.toISOString(),
      due: card.dueAt.toISOString(),
      phase: card.state === State.Review ? 'review' : card.state === State.Relearning ? 'relearning' : 'learning',
      step: card.learningStep,
      stability: card.stability,
      difficulty: card.difficulty,
      times: (review?.times ?? 0) + 1,
      lapses: (review?.lapses ?? 0) + (isLapse ? 1 : 0),
      ratings: [...ratingsOf(review), { at: now.toISOString(), grade }].slice(-RATINGS_KEPT),
    };
  };
}

function toCard({ asked, phase, step, stability, difficulty }: Review, now: Date): Card {
  // If the clock was set back, the last review would otherwise lie in the future.
  const askedMs = Math.min(Date.parse(asked), now.getTime());
  return {
    // The next review doesn't depend on when this one was due.
    dueAt: now,
    // The library throws on the Unix epoch.
    lastReviewAt: new Date(askedMs === 0 ? 1 : askedMs),
    state: states[phase],
    scheduleStatus: phase === 'review' ? 'review' : 'learning',
    // A stored step may be any integer, but the library throws on an unsafe one.
    learningStep: Math.min(step, Number.MAX_SAFE_INTEGER),
    stability,
    difficulty,
  };
}
