import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeQuestion } from '../testing/fake-question.ts';
import { fakeTask } from '../testing/fake-task.ts';
import { scratchFolder } from '../testing/scratch.ts';
import { writeReview, readReviews } from './review-store.ts';
import type { Question } from './questions.ts';
import type { Review } from './review.ts';

const question = (task: string, slug: string): Question => fakeQuestion(fakeTask(task), slug);
const one = question('task-01-a', 'one');
const two = question('task-01-a', 'two');
const other = question('task-02-b', 'one');
const review = (times: number): Review => ({
  asked: '2026-01-01T00:00:00.000Z',
  due: '2026-01-02T00:00:00.000Z',
  phase: 'review',
  step: 0,
  stability: 1,
  difficulty: 5,
  times,
  lapses: 0,
});

test('stores a separate review for each question', async () => {
  const root = scratchFolder();
  expect((await readReviews(root)).reviewOf(one)).toBeUndefined();
  const warnings = await Promise.all([
    writeReview(root, one, review(1)),
    writeReview(root, two, review(2)),
    writeReview(root, other, review(3)),
  ]);
  expect(warnings).toEqual([null, null, null]);
  expect(await writeReview(root, one, review(4))).toBeNull();
  const { reviewOf, problem } = await readReviews(root);
  expect([one, two, other].map((each) => reviewOf(each)?.times)).toEqual([4, 2, 3]);
  expect(problem).toBeNull();
  expect(reviewOf(question('task-01-a', 'constructor'))).toBeUndefined();
  expect(reviewOf(question('toString', 'name'))).toBeUndefined();
});

test('reports a corrupt file and backs it up on the next save', async () => {
  const root = scratchFolder();
  const file = join(root, '.grade/interview.json');
  mkdirSync(join(root, '.grade'));
  for (const [i, text] of ['{"ver', `{"version":1,"tasks":{"task-01-a":{"one":{"due":"soon"}}}}`].entries()) {
    writeFileSync(file, text);
    const { reviewOf, problem } = await readReviews(root);
    expect(reviewOf(one)).toBeUndefined();
    expect(problem).toContain("can't be read");
    const backup = `${file}.bak${i === 0 ? '' : i + 1}`;
    expect(await writeReview(root, one, review(1))).toContain(`moved to ${backup}`);
    expect(readFileSync(backup, 'utf8')).toBe(text);
    expect((await readReviews(root)).reviewOf(one)).toEqual(review(1));
  }
});

test('reports a file that cannot be written', async () => {
  const root = scratchFolder();
  writeFileSync(join(root, '.grade'), '');
  expect(await writeReview(root, one, review(1))).toContain("can't be written");
});
