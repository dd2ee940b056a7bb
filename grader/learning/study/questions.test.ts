import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import { TOP_MISTAKES } from '../report/html/study-view.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { NEW_QUESTIONS_MAX } from './drill-queue.ts';
import { forwardReason } from './history.ts';
import { coreFirst, isDue } from './next-question.ts';
import { readAllQuestions, readQuestions } from './questions.ts';
import { readReviews } from './history-store.ts';
import { searchQuestions } from './search-questions.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
/** The keys that learners may have in `.grade/interview.json`, by task. Never remove one. */
const releasedIds = JSON.parse(readFileSync(new URL('released-question-ids.json', import.meta.url), 'utf8')) as Record<
  string,
  string[]
>;
const releasedKeys = Object.entries(releasedIds).flatMap(([task, ids]) => ids.map((id) => `${task}/${id}`));

test('every question in the workbook has an answer and a unique slug', async () => {
  const { tasks } = await discover(root);
  const questions = await readAllQuestions(root, tasks);
  expect(tasks.filter((task) => !questions.some((one) => one.lesson.id === task.id))).toEqual([]);
  expect(questions.filter(({ answer }) => answer.length < 80).map(({ question }) => question)).toEqual([]);
  const names = questions.map(({ lesson, slug }) => `${lesson.id}/${slug}`);
  expect(new Set(names).size).toBe(names.length);
  expect(names).toContain('task-03-commitment/when-exactly-is-a-raft-log-entry-committed');
});

test('takes the id from a comment, or else from the question, and hides the comment', async () => {
  const folder = scratchFolder();
  writeFileSync(
    join(folder, 'interview.md'),
    '## New words?\r\n<!-- id: old-words -->\r\n\r\nFirst.\r\n\r\n## Spaced?\n\n<!--id:größe-->\n\nSecond.\n\n## Why 3f + 1?\n\nThird.\n',
  );
  expect(await readQuestions([{ ...fakeTask('task-01-a'), folder }])).toMatchObject([
    { slug: 'old-words', question: 'New words?', answer: 'First.' },
    { slug: 'größe', question: 'Spaced?', answer: 'Second.' },
    { slug: 'why-3f-1', question: 'Why 3f + 1?', answer: 'Third.' },
  ]);
});

test('every released id still exists, and no text shows a comment', async () => {
  const questions = await readAllQuestions(root, (await discover(root)).tasks);
  const keys = questions.map(({ lesson, slug }) => `${lesson.id}/${slug}`);
  expect(releasedKeys.filter((key) => !keys.includes(key))).toEqual([]);
  expect(questions.filter(({ question, answer }) => `${question}${answer}`.includes('<!--'))).toEqual([]);
});

test('a schedule stored by an earlier release applies to the reworded questions', async () => {
  const review = {
    asked: '2026-01-01T00:00:00.000Z',
    due: '2026-01-04T00:00:00.000Z',
    phase: 'review',
    step: 0,
    stability: 3,
    difficulty: 5,
    times: 2,
    lapses: 0,
  };
  const tasks = Object.fromEntries(
    Object.entries(releasedIds).map(([task, ids]) => [task, Object.fromEntries(ids.map((id) => [id, review]))]),
  );
  const workbook = scratchFolder();
  mkdirSync(join(workbook, '.grade'));
  writeFileSync(join(workbook, '.grade', 'interview.json'), JSON.stringify({ version: 1, tasks }));
  const { reviewOf, problem } = await readReviews(workbook);
  const questions = await readAllQuestions(root, (await discover(root)).tasks);
  const due = questions.filter((question) => isDue(reviewOf(question), new Date(review.due)));
  expect(problem).toBeNull();
  expect(due.map(({ lesson, slug }) => `${lesson.id}/${slug}`).sort()).toEqual([...releasedKeys].sort());
});

test('questions name only existing mistakes, the most important ones among them', async () => {
  const named = (await readAllQuestions(root, (await discover(root)).tasks)).flatMap(({ mistakes }) => mistakes);
  const existing = new Set((await loadMistakes(root)).map(({ id }) => id));
  expect(named.filter((id) => !existing.has(id))).toEqual([]);
  expect(TOP_MISTAKES.filter((id) => !named.includes(id))).toEqual([]);
});

test.each([
  ['G-TOCTOU', /^task-(0|10)|membership|whole-raft/, ['task-06-live-commitment']],
  ['G-TOCTOU', /^task-1[1-4]/, ['task-11-paxos-prepare']],
  ['G-STALE-AWAIT', /^task-(1[1-46-9]|20)/, []],
])('%s in the tasks %s brings forward the cards of %j', async (mistake, ids, lessons) => {
  const { tasks } = await discover(root);
  const questions = await readAllQuestions(root, tasks);
  for (const { id } of tasks.filter((task) => ids.test(task.id))) {
    const practice = { [id]: { answers: [], forgotten: {}, mistakes: { [mistake]: new Date(0).toISOString() } } };
    const forward = questions.filter((one) => forwardReason(one, { practice, reviewOf: () => undefined }));
    expect(
      forward.map(({ lesson }) => lesson.id),
      id,
    ).toEqual(lessons);
  }
});

test('the card on the top five mistakes names their tasks in the order of the report', async () => {
  const questions = await readAllQuestions(root, (await discover(root)).tasks);
  const answer = questions.find(({ slug }) => slug === 'top-five-mistakes')?.answer;
  expect(answer?.match(/(?<=\(task )\d+/g)).toEqual(TOP_MISTAKES.map((id) => /\d+/.exec(id)?.[0]));
});

test('the first two drills ask core questions from all over the workbook', async () => {
  const asked = coreFirst(await readAllQuestions(root, (await discover(root)).tasks)).slice(0, 2 * NEW_QUESTIONS_MAX);
  expect(asked.filter(({ isCore }) => !isCore)).toEqual([]);
  expect(asked.map(({ question }) => question).join()).toMatch(/FLP.*Raft and Multi-Paxos.*joint consensus/);
});

test.each([
  ['raft', '1-10 15 membership whole-raft'],
  ['paxos', '11-15'],
])('`%s` finds every question of the tasks %s', async (topic, names) => {
  const { tasks } = await discover(root);
  const questions = await readQuestions(tasks);
  const named = searchQuestions(names, tasks, questions, '');
  if (typeof named === 'string') throw new Error(named);
  // A whole protocol has no best card, so its drill follows the schedule.
  expect(searchQuestions(topic, tasks, questions, '')).toEqual({
    questions: expect.arrayContaining([...named.questions]) as unknown,
    best: [],
  });
});

test('`design` selects the design questions, and each lists what a good answer covers', async () => {
  const { tasks } = await discover(root);
  const questions = await readAllQuestions(root, tasks);
  const designs = questions.filter(({ question }) => /^(?:Design|How do you build) /.test(question));
  expect(searchQuestions('design', tasks, questions, '')).toEqual({ questions: designs, best: [] });
  expect(designs.length).toBeGreaterThanOrEqual(10);
  for (const { question, answer } of designs) expect(answer, question).toMatch(/A good answer covers:\n\n- /);
});
