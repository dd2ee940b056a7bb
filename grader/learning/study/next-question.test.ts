import { expect, test } from 'vitest';
import { fakeQuestion } from '../../testing/fake-question.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { isDue, nextDue, nextQuestion, shuffleQuestions } from './next-question.ts';
import type { Question } from './questions.ts';
import type { Review } from './review.ts';

const task = fakeTask('task-01-a');
const questions: readonly Question[] = ['a', 'b', 'c', 'd'].map((slug) => fakeQuestion(task, slug));
const now = new Date('2026-01-02T00:00:00.000Z');
const dueOn = (due: string): Review => ({
  asked: '2026-01-01T00:00:00.000Z',
  due: `${due}T00:00:00.000Z`,
  phase: 'review',
  step: 0,
  stability: 1,
  difficulty: 5,
  times: 1,
  lapses: 0,
});

/** Returns the slugs in the order asked, given that each answer postpones its question. */
function orderOf(reviews: Record<string, Review>): string {
  const reviewsBySlug = new Map(Object.entries(reviews));
  let order = '';
  for (
    let next = nextQuestion(questions, ({ slug }) => reviewsBySlug.get(slug), now);
    next;
    next = nextQuestion(questions, ({ slug }) => reviewsBySlug.get(slug), now)
  ) {
    order += next.slug;
    reviewsBySlug.set(next.slug, dueOn('2026-02-01'));
  }
  return order;
}

test('asks due questions before new ones, and skips those not yet due', () => {
  expect(orderOf({})).toBe('abcd');
  expect(orderOf({ b: dueOn('2026-01-02'), d: dueOn('2026-01-01') })).toBe('bdac');
  expect(orderOf({ a: dueOn('2026-01-03'), c: dueOn('2026-01-01') })).toBe('cbd');
});

test('treats a question as due from its due time onwards', () => {
  expect(isDue(dueOn('2026-01-02'), now)).toBe(true);
  expect(isDue(dueOn('2026-01-03'), now)).toBe(false);
  expect(isDue(undefined, now)).toBe(false);
});

test('returns the earliest due date', () => {
  expect(nextDue(questions, () => undefined)).toBeNull();
  const dates: Record<string, Review> = { a: dueOn('2026-03-01'), c: dueOn('2026-02-01') };
  expect(nextDue(questions, ({ slug }) => dates[slug])).toEqual(new Date('2026-02-01'));
});

test('shuffles deterministically by seed and keeps every question', () => {
  const many = Array.from({ length: 40 }, (_, i) => fakeQuestion(task, String(i)));
  expect(shuffleQuestions(many, 7)).toEqual(shuffleQuestions(many, 7));
  expect(shuffleQuestions(many, 7)).not.toEqual(shuffleQuestions(many, 8));
  expect(shuffleQuestions(many, 7)).not.toEqual(many);
  expect(new Set(shuffleQuestions(many, 7))).toEqual(new Set(many));
});
