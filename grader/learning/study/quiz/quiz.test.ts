import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readPuzzleSolutions } from '../../../teaching/authoring/puzzles.ts';
import { hashString } from '../../../harness/kernel/random.ts';
import { withQuizOutcome, type PracticeRecords } from '../../progress/weak-spots.ts';
import { quizSheet } from '../../report/quiz-documents.ts';
import { quizCommand } from '../../report/views/quiz-texts.ts';
import { discover } from '../../../grading/workbook/discover.ts';
import { loadCodeChanges } from '../../../grading/workbook/load-code-changes.ts';
import { readAllQuestions } from '../questions.ts';
import { checkAnswer, formatAnswer, parseAnswer } from './answer.ts';
import { chooseSeed, familiarTopics } from './choose-seed.ts';
import { identityOf } from './question.ts';
import { KNOWN_WORDS, selectTopics, TOPIC_NAMES } from './quiz-topics.ts';
import { createQuiz, type QuizRequest } from './quiz.ts';
import { range } from './sampling.ts';
import { sampleQuestions } from '../../../testing/quiz/sample-questions.ts';
import { matchIndexes, wrongRuleShares } from '../../../testing/quiz/wrong-rules.ts';
import { selectVariants } from './variants.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const { tasks } = await discover(root);
const changes = await loadCodeChanges(
  root,
  tasks.map(({ id }) => id),
);
const SEED = 1;
const ask = (request: Partial<QuizRequest>, available = changes) => [
  ...createQuiz({ topics: ['all'], seed: SEED, ...request }, available).questions(),
];
const byTopic = TOPIC_NAMES.map(
  (topic) => [topic, topic === 'changes' ? ask({ topics: [topic], count: 100 }) : sampleQuestions(topic, 100)] as const,
);

test('a seed repeats its quiz, which has one question of each topic', () => {
  expect(ask({ count: 20 }).slice(0, 9)).toEqual(ask({}));
  expect(ask({ seed: SEED + 1 })).not.toEqual(ask({}));
  expect(new Set(ask({}).map(({ topic }) => topic))).toEqual(new Set(TOPIC_NAMES));
});

// Instructors keep links and printed keys. The hash is not a snapshot, so that `npm run update` can't accept a change.
test('a seed keeps its questions', () => {
  const questions = ask({ count: 63 }).map(({ figures, key, change }) => [figures, key, change]);
  expect(hashString(JSON.stringify(questions))).toBe(3320166889);
});

test.for(byTopic)('%s: every key can be typed, and no wrong rule answers more than half', ([topic, questions]) => {
  for (const { form, key } of questions) expect(parseAnswer(form, formatAnswer(form, key))).toEqual(key);
  for (const { rule, share } of wrongRuleShares(topic, questions)) expect(share, rule).toBeLessThanOrEqual(0.5);
});

test('even the shortest commitment quiz has an unsafe entry on a majority', () => {
  for (const question of range(30).flatMap((i) => ask({ topics: ['commitment'], seed: SEED + i, count: 1 })))
    expect(matchIndexes(question)[2]).toBeGreaterThan(Number(question.key[0]));
});

test.for([
  ['19', 16],
  ['multi-paxos', 33],
  ['quorums', 100],
] as const)('the longest quiz on %s has %i different questions', ([word, count]) => {
  expect(new Set(ask({ topics: [word], count: 100 }).map(identityOf)).size).toBe(count);
});

test('a sheet states shared assumptions once', () => {
  const sheet = quizSheet(createQuiz({ topics: ['changes'], seed: SEED, count: 3 }, changes));
  expect(sheet.match(/Messages can be lost|in question \d/g)).toEqual([
    'Messages can be lost',
    'in question 1',
    'in question 1',
  ]);
});

test('a sheet sets the change apart from its assumptions, and lists what the answers mean', () => {
  const sheet = quizSheet(createQuiz({ topics: ['changes'], seed: SEED }, changes.slice(0, 1)));
  expect(sheet).toMatch(/this change:\n\n> \*\*A leader commits .* is from\.\*\*\n\nAssume 3 servers/);
  expect(sheet).toMatch(/\n- safety: .*\n- liveness: .*\n- nothing: /);
});

test('a wrong answer names the lesson of the rule that it overlooks', () => {
  for (const question of sampleQuestions('logs', 30))
    for (const { option = '', text } of question.witnesses.filter(({ script }) => !script))
      expect(checkAnswer(question, [...question.key, option].sort()).outcome.lesson).toMatch(
        /election/i.test(text) ? 'task-05' : 'task-01',
      );
  const withLearners = ask({ topics: ['quorums'], seed: 4711 }).filter(({ setting }) =>
    setting.join().includes('learner'),
  );
  expect(withLearners.map((question) => checkAnswer(question, ['5']).outcome.lesson)).toEqual(['production']);
});

test.for([
  [[], /task-0[1-3]|production/],
  [['task-12-paxos-accept'], /task-12/],
  [['task-17-pbft', 'task-20-tendermint'], /task-(17|19|20)/],
] as const)('with points in %j, a mixed quiz starts with that material', ([ids, lesson]) => {
  const progress = Object.fromEntries(ids.map((id) => [id, { best: 1, last: 1 }]));
  for (const start of [0, 10_000, 20_000]) {
    const seed = chooseSeed({ topics: ['all'] }, changes, { progress, practice: {} }, start);
    for (const { topic, study } of ask({ seed, count: 2 }))
      expect(topic === 'logs' ? 'task-02' : study.lesson).toMatch(lesson);
  }
});

test.for([
  [{ 'task-01-log-replication': 0 }, []],
  [{ 'task-01-log-replication': 20, 'task-17-pbft': 0 }, ['raft']],
  [{ 'task-10-linearizable-kv': 2, 'task-14-multi-paxos': 2 }, ['reads', 'multi-paxos']],
] as const)('with the points %j, the familiar topics are %j', ([points, topics]) => {
  const progress = Object.fromEntries(Object.entries(points).map(([id, best]) => [id, { best, last: best }]));
  expect(familiarTopics(progress)).toEqual(topics);
});

test('four quizzes in a row repeat no change', () => {
  let practice: PracticeRecords = {};
  const asked: unknown[] = [];
  for (const start of range(4)) {
    const seed = chooseSeed({ topics: ['changes'] }, changes, { progress: {}, practice }, start);
    for (const question of ask({ topics: ['changes'], seed })) {
      practice = withQuizOutcome(practice, checkAnswer(question, question.key).outcome, new Date(asked.length));
      asked.push(question.change);
    }
  }
  expect(new Set(asked).size).toBe(20);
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
  expect(ask({ topics: ['changes', 'acceptors'], count: 9 }, changes.slice(0, 2))).toHaveLength(9);
  expect(ask({ topics: ['changes'], count: 9 }, changes.slice(0, 2))).toHaveLength(2);
  expect(() => ask({ topics: ['changes'] }, [])).toThrow('Choose another topic');
});

test.for([
  ['Raft', 'elections commitment logs changes quorums', 'Raft'],
  ['paxos', 'paxos changes quorums', 'Paxos Multi-Paxos'],
  ['Multi Paxos', 'changes quorums', 'Multi-Paxos'],
  ['pbft', 'changes quorums certificates', 'PBFT'],
  ['task-20', 'changes quorums locks', 'Tendermint'],
  ['byzantine', 'changes quorums certificates locks', 'PBFT Tendermint'],
  ['changes, bft', 'changes', 'PBFT Tendermint'],
  ['locks task 05', 'elections changes locks', 'Raft Tendermint'],
])('"%s" selects %s', ([text = '', topics, protocols = '']) => {
  const words = selectTopics(text);
  const quiz = createQuiz({ topics: words, seed: SEED }, changes);
  expect(quiz.topics.join(' ')).toBe(topics);
  expect(new Set(selectVariants(words, changes).map(({ protocol }) => protocol))).toEqual(
    new Set(protocols.split(' ')),
  );
  expect(selectTopics(/quiz (.*) --seed/.exec(quizCommand(quiz))?.[1] ?? '')).toEqual(words);
});

test('accepts exactly the words that have questions', () => {
  expect(KNOWN_WORDS.filter((word) => selectVariants([word], changes).length === 0)).toEqual([]);
  expect(KNOWN_WORDS).toEqual(
    expect.arrayContaining(selectVariants(['all'], changes).flatMap(({ subjects }) => subjects)),
  );
  expect(() => selectTopics('elektions')).toThrow('Did you mean "elections"?');
  expect(() => selectTopics('reads 9')).toThrow('There is no quiz about "9". The topics are: elections, ');
});
