import { expect, test } from 'vitest';
import { fakeQuestion } from '../../testing/fake-question.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { searchQuestions } from './search-questions.ts';

const [commitment, store, threshold] = [
  fakeTask('task-03-commitment', { subtrack: 'Log Replication', concepts: ['majority', 'quorum'] }),
  fakeTask('task-10-store', { subtrack: 'Replicated State Machine', concepts: ['linearizability'] }),
  fakeTask('task-19-threshold', { subtrack: 'Byzantine Fault Tolerance', concepts: ['3f+1'] }),
] as const;
const tasks = [commitment, store, threshold];
const questions = [
  fakeQuestion(commitment, 'When is an entry committed?'),
  fakeQuestion(store, 'What is a lock, and when is it locked?'),
  fakeQuestion(store, 'Who may block a write?', {
    isCore: true,
    answer: 'An fsync of 7 ms; see [disks](glossary.md).',
  }),
  fakeQuestion(threshold, 'How large is a quorum of commitment?'),
];

function search(topic: string): readonly string[] | string {
  const found = searchQuestions(topic, tasks, questions, 'Try --list.');
  return typeof found === 'string' ? found : found.questions.map((one) => one.question);
}

test('accepts the usual task selectors and prefers them to keywords', () => {
  for (const word of ['3', 'task-03', 'commitment'])
    expect(search(word), word).toEqual(['When is an entry committed?']);
  expect(search('3 threshold')).toEqual([questions[0]?.question, questions[3]?.question]);
  expect(search('all')).toHaveLength(4);
});

test('a comparison of two lessons is a question, and not a selection of both', () => {
  expect(search('store and threshold')).toHaveLength(3);
  expect(search('difference between store and threshold')).not.toEqual(search('store and threshold'));
});

test.each([
  ['1-10', [0, 1, 2]],
  ['3–3, 19', [0, 3]],
  ['4-19 quorum', [3]],
  ['Core', [2]],
  ['core 10', [2]],
  ['fsync', [2]],
  ['quorum vs commitment', [3, 0]],
  ['3 and 19', [0, 3]],
])('`%s` selects the questions %j', (topic, indexes) => {
  expect(search(topic)).toEqual(indexes.map((i) => questions[i]?.question));
});

test.each([
  ['10-1', 'is not a range'],
  ['1-', 'is not a range'],
  ['1-2-3', 'is not a range'],
  ['30-40', 'Its first task is 3, and its last is 19.'],
  ['7', 'no interview questions'],
  ['3 to 19', 'no interview questions'],
  ['core 3', 'no interview questions'],
  ['glossary', 'no interview questions'],
])('`%s` is answered with a message', (topic, message) => {
  expect(search(topic)).toContain(message);
});

test('matches a subtrack, a concept or words in the question', () => {
  expect(search('byzantine fault')).toEqual([questions[3]?.question]);
  expect(search('quorum')).toEqual([questions[3]?.question, questions[0]?.question]);
  expect(search('3f+1')).toEqual([questions[3]?.question]);
  expect(search('lock')).toEqual([questions[1]?.question]);
  expect(search('entry when')).toEqual([questions[0]?.question]);
});

test('suggests the closest match for a mistyped word', () => {
  expect(search('linearisabillity')).toBe(
    'There are no interview questions about `linearisabillity`. Did you mean `linearizability`?',
  );
  expect(search('comitment')).toContain('Did you mean `commitment`?');
  expect(search('comitted')).toContain('Did you mean `committed`?');
  expect(search('xyzzy xyzzy xyzzy')).toContain('--list');
  expect(search('?')).toContain('There are no interview questions');
});

test('reports that a task has no questions', () => {
  expect(searchQuestions('19', tasks, [], '')).toBe('task-19 has no interview questions.');
});
