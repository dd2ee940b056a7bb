import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeQuestion } from '../../testing/fake-question.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { createFsrsScheduler } from './fsrs-schedule.ts';
import { writeReview, readReviews } from './history-store.ts';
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

/** The `.grade/interview.json` that version 1.4.0 wrote for one question in each phase. */
const RELEASED_FILE = {
  'version': 1,
  'tasks': {
    'task-01-a': {
      'learning': {
        'asked': '2026-12-01T23:55:12.345Z',
        'due': '2026-12-02T00:01:12.345Z',
        'phase': 'learning',
        'step': 0,
        'stability': 1.2931,
        'difficulty': 5.11217071,
        'times': 1,
        'lapses': 0,
      },
      'review': {
        'asked': '2026-12-09T00:05:12.345Z',
        'due': '2027-01-10T00:05:12.345Z',
        'phase': 'review',
        'step': 0,
        'stability': 31.67922703,
        'difficulty': 2.1043314,
        'times': 3,
        'lapses': 0,
      },
      'relearning': {
        'asked': '2026-12-09T23:55:12.345Z',
        'due': '2026-12-10T00:05:12.345Z',
        'phase': 'relearning',
        'step': 0,
        'stability': 1.38863246,
        'difficulty': 7.02698957,
        'times': 2,
        'lapses': 1,
      },
    },
  },
};

test('opens a file of version 1.4.0 unchanged, and continues its schedules as that version did', async () => {
  const root = scratchFolder();
  const file = join(root, '.grade/interview.json');
  mkdirSync(join(root, '.grade'));
  writeFileSync(file, JSON.stringify(RELEASED_FILE));
  const { reviewOf, problem } = await readReviews(root);
  expect(problem).toBeNull();
  const stored = RELEASED_FILE.tasks['task-01-a'];
  const reviews = Object.keys(stored).map((slug) => reviewOf(question('task-01-a', slug)));
  expect(reviews).toEqual(Object.values(stored));

  const schedule = createFsrsScheduler();
  const asked = '2027-01-08T10:00:00.000Z';
  expect(reviews.map((each) => schedule(each, 'good', new Date(asked)))).toMatchObject([
    {
      asked,
      'due': '2027-01-08T10:10:00.000Z',
      'phase': 'learning',
      'step': 1,
      'stability': 19.46963059,
      'difficulty': 5.10228691,
      'times': 2,
      'lapses': 0,
    },
    {
      asked,
      'due': '2027-05-02T10:00:00.000Z',
      'phase': 'review',
      'step': 0,
      'stability': 113.77320337,
      'difficulty': 2.09745544,
      'times': 4,
      'lapses': 0,
    },
    {
      asked,
      'due': '2027-01-21T10:00:00.000Z',
      'phase': 'review',
      'step': 0,
      'stability': 13.38232609,
      'difficulty': 7.01519095,
      'times': 3,
      'lapses': 1,
    },
  ]);

  await writeReview(root, other, review(1));
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual({
    ...RELEASED_FILE,
    tasks: { ...RELEASED_FILE.tasks, 'task-02-b': { one: review(1) } },
  });
});
