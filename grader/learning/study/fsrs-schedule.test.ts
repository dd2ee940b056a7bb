import { expect, test } from 'vitest';
import { createFsrsScheduler } from './fsrs-schedule.ts';
import { grades, isReviewsOfTask, type Grade, type Review } from './review.ts';

const isReview = (value: unknown): value is Review => isReviewsOfTask({ question: value });

const schedule = createFsrsScheduler();
const start = new Date('2026-01-01T00:00:00.000Z');
const intervalMinutes = ({ asked, due }: Review): number => (Date.parse(due) - Date.parse(asked)) / 60_000;

/** Returns the review after a series of answers, each given exactly when the question is due. */
function reviewAfter(...answers: readonly Grade[]): Review {
  let review: Review | undefined;
  for (const grade of answers) review = schedule(review, grade, review ? new Date(review.due) : start);
  if (!review) throw new Error('Nothing was answered.');
  return review;
}

test('schedules a new question in minutes, or in days if it was easy', () => {
  expect(grades.map((grade) => intervalMinutes(reviewAfter(grade)))).toEqual([1, 5.5, 10, 8 * 24 * 60]);
  expect(grades.map((grade) => reviewAfter(grade).phase)).toEqual(['learning', 'learning', 'learning', 'review']);
});

test('lengthens the interval with each good answer', () => {
  const days = [2, 3, 4, 5].map(
    (times) => intervalMinutes(reviewAfter(...Array.from({ length: times }, () => 'good' as const))) / (24 * 60),
  );
  expect(days).toEqual([...days].sort((a, b) => a - b));
  expect(days[0]).toBeGreaterThanOrEqual(1);
  expect(days[3]).toBeGreaterThan(30);
});

test('gives better grades longer intervals', () => {
  const known = reviewAfter('good', 'good', 'good');
  const intervals = grades.map((grade) => intervalMinutes(schedule(known, grade, new Date(known.due))));
  expect(intervals).toEqual([...intervals].sort((a, b) => a - b));
  expect(new Set(intervals).size).toBe(4);
});

test('gives an easy answer a longer interval than a good one after a lapse', () => {
  const intervalAfter = (grade: Grade) => intervalMinutes(reviewAfter('easy', 'again', 'again', 'again', grade));
  expect([intervalAfter('good'), intervalAfter('easy')]).toEqual([24 * 60, 2 * 24 * 60]);
});

test('counts the time between answers in UTC calendar days', () => {
  const first = schedule(undefined, 'good', new Date('2026-01-01T23:50:00.000Z'));
  const stabilityAt = (time: string) => schedule(first, 'good', new Date(time)).stability;
  expect(stabilityAt('2026-01-01T23:59:00.000Z')).toBe(first.stability);
  expect(stabilityAt('2026-01-02T00:01:00.000Z')).toBeGreaterThan(first.stability);
  expect(stabilityAt('2026-01-02T23:59:00.000Z')).toBe(stabilityAt('2026-01-02T00:01:00.000Z'));
});

test('moves a forgotten question to relearning and counts the lapse', () => {
  const forgotten = reviewAfter('good', 'good', 'good', 'again');
  expect(forgotten).toMatchObject({ phase: 'relearning', lapses: 1, times: 4 });
  expect(intervalMinutes(forgotten)).toBeLessThanOrEqual(10);
  expect(reviewAfter('good', 'good', 'good', 'again', 'good').phase).toBe('review');
});

test('is deterministic, including after a JSON round trip', () => {
  const known = reviewAfter('good', 'good', 'hard');
  expect(reviewAfter('good', 'good', 'hard')).toEqual(known);
  const read = JSON.parse(JSON.stringify(known)) as unknown;
  if (!isReview(read)) throw new Error('A review of its own is not understood.');
  const at = new Date(Date.parse(known.due) + 5 * 24 * 60 * 60_000);
  expect(schedule(read, 'good', at)).toEqual(schedule(known, 'good', at));
});

test('tolerates a clock that was set back', () => {
  const known = reviewAfter('good', 'good');
  const now = new Date('2020-01-01T00:00:00.000Z');
  const early = schedule(known, 'good', now);
  expect(early.asked).toBe(now.toISOString());
  expect(Date.parse(early.due)).toBeGreaterThan(now.getTime());
});

test('schedules valid reviews with extreme values', () => {
  const edge = {
    asked: '9999-12-31T00:00:00.000Z',
    due: '1970-01-01T00:00:00.000Z',
    step: 1e99,
    times: 0,
    lapses: 1e99,
  };
  for (const phase of ['learning', 'review', 'relearning'] as const) {
    for (const [stability, difficulty] of [
      [0.001, 1],
      [36_500, 10],
    ] as const) {
      const review: unknown = { ...edge, phase, stability, difficulty };
      if (!isReview(review)) throw new Error('It should pass.');
      for (const grade of grades)
        expect(isReview(schedule(review, grade, start)), `${phase} ${stability} ${grade}`).toBe(true);
    }
  }
});

test('schedules a review whose dates are the Unix epoch', () => {
  const epoch = new Date(0).toISOString();
  expect(isReview(schedule({ ...reviewAfter('easy'), asked: epoch, due: epoch }, 'good', start))).toBe(true);
});

test('rejects malformed reviews', () => {
  const good = reviewAfter('good');
  expect(isReview(good)).toBe(true);
  for (const bad of [
    null,
    'x',
    [],
    {},
    { ...good, due: 'soon' },
    { ...good, asked: 5 },
    { ...good, phase: 'new' },
    { ...good, step: -1 },
    { ...good, stability: 0 },
    { ...good, difficulty: 11 },
    { ...good, times: 1.5 },
    { ...good, stability: null },
  ])
    expect(isReview(bad), JSON.stringify(bad)).toBe(false);
});
