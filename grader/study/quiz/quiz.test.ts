import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readPuzzleSolutions } from '../../authoring/puzzles.ts';
import { hashString } from '../../harness/kernel/random.ts';
import { discover } from '../../workbook/discover.ts';
import { loadCodeChanges } from '../../workbook/load-code-changes.ts';
import { readAllQuestions } from '../questions.ts';
import { formatAnswer, parseAnswer } from './answer.ts';
import { selectTopics, TOPIC_NAMES } from './quiz-topics.ts';
import { createQuiz, type QuizRequest } from './quiz.ts';
import { bestGuessRate } from './testing/sample-questions.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { tasks } = await discover(root);
const changes = await loadCodeChanges(
  root,
  tasks.map(({ id }) => id),
);
const ask = (request: Partial<QuizRequest>, available = changes) => [
  ...createQuiz({ topics: TOPIC_NAMES, seed: 1, ...request }, available).questions(),
];
const byTopic = TOPIC_NAMES.map((topic) => [topic, ask({ topics: [topic], count: 60 })] as const);

test('a seed repeats its quiz, which has one question of each topic', () => {
  expect(ask({ count: 20 }).slice(0, 7)).toEqual(ask({}));
  expect(ask({ seed: 2 })).not.toEqual(ask({}));
  expect(new Set(ask({}).map(({ topic }) => topic))).toEqual(new Set(TOPIC_NAMES));
});

test('a printed seed keeps its figures and keys', () => {
  const questions = ask({ count: 60 }, []).map(({ figures, key }) => [figures, key]);
  expect(hashString(JSON.stringify(questions))).toMatchInlineSnapshot(`1581338939`);
});

test.for(byTopic)('%s: no question repeats, every key can be typed, and guessing mostly fails', ([, questions]) => {
  expect(new Set(questions.map(({ setting, figures }) => JSON.stringify([setting, figures]))).size).toBe(
    questions.length,
  );
  for (const { form, key } of questions) expect(parseAnswer(form, formatAnswer(form, key))).toEqual(key);
  expect(bestGuessRate(questions)).toBeLessThan(0.5);
});

test('every question points to a card and a puzzle that exist', async () => {
  const cards = (await readAllQuestions(root, tasks)).map(({ lesson, slug }) => `${lesson.id} ${slug}`);
  const puzzles = (await Promise.all(tasks.map(({ id }) => readPuzzleSolutions(root, id)))).flatMap(Object.keys);
  for (const { study } of byTopic.flatMap(([, questions]) => questions)) {
    expect(cards).toContain(`${study.lesson} ${study.card}`);
    expect([undefined, ...puzzles]).toContain(study.puzzle);
  }
});

test('goes on with the other topics when the changes run out', () => {
  expect(ask({ topics: ['changes', 'paxos'], count: 9 }, changes.slice(0, 2))).toHaveLength(9);
  expect(ask({ topics: ['changes'], count: 9 }, changes.slice(0, 2))).toHaveLength(2);
  expect(() => ask({ topics: ['changes'] }, [])).toThrow('Choose another topic');
});

test('selects topics by name, subject or task', () => {
  expect(selectTopics('Raft')).toEqual(['elections', 'commitment', 'logs']);
  expect(selectTopics('paxos, task-03 10')).toEqual(['commitment', 'reads', 'paxos']);
  expect(selectTopics(' ')).toEqual(TOPIC_NAMES);
  expect(() => selectTopics('elektions')).toThrow('Did you mean "elections"?');
  expect(() => selectTopics('reads 9')).toThrow('There is no quiz about "9". The topics are: elections, ');
});
