import { expect, test } from 'vitest';
import { fakeQuestion } from '../../testing/fake-question.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { DrillQueue, planDrill } from './drill-queue.ts';
import { createFsrsScheduler } from './fsrs-schedule.ts';
import type { ReviewLookup } from './history.ts';
import type { Question } from './questions.ts';

const now = new Date('2026-01-02');
const questions = Array.from({ length: 12 }, (_, i) => fakeQuestion(fakeTask('task-01-a'), `card ${i}`));
const review = createFsrsScheduler()(undefined, 'easy', now);

function askedCards(reviewOf: ReviewLookup, asksAll: boolean, best: readonly Question[] = []): readonly number[] {
  const history = { reviewOf, practice: {} };
  const queue = new DrillQueue(planDrill({ questions, best }, history, { asksAll }), history);
  const asked = [];
  for (let card = queue.next(now); card; card = queue.next(now)) {
    asked.push(questions.indexOf(card));
    queue.record(card, { grade: 'easy', review });
  }
  return asked;
}

test('a rehearsal asks every card once, the longest unseen first', () => {
  const reviewOf: ReviewLookup = (card) => (card === questions[5] ? { ...review, asked: '2026-01-01' } : review);
  expect(askedCards(reviewOf, false)).toEqual([]);
  expect(askedCards(reviewOf, true)).toEqual([5, 0, 1, 2, 3, 4, 6, 7, 8, 9, 10, 11]);
});

test('a rehearsal has no limit on new cards', () => {
  expect(askedCards(() => undefined, false)).toHaveLength(10);
  expect(askedCards(() => undefined, true)).toHaveLength(12);
});

test("a search's best card is asked although it is not due", () => {
  expect(askedCards(() => review, false, questions.slice(7, 8))).toEqual([7]);
});
