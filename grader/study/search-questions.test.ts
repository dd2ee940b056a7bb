import { expect, test } from 'vitest';
import type { Task } from '../results/model.ts';
import { fakeTask } from '../testing/fake-task.ts';
import { searchQuestions } from './search-questions.ts';
import type { Question } from './questions.ts';

const [commitment, store, threshold] = [
  fakeTask('task-03-commitment', { subtrack: 'Log Replication', concepts: ['majority', 'quorum'] }),
  fakeTask('task-10-store', { subtrack: 'Replicated State Machine', concepts: ['linearizability'] }),
  fakeTask('task-19-threshold', { subtrack: 'Byzantine Fault Tolerance', concepts: ['3f+1'] }),
] as const;
const tasks = [commitment, store, threshold];
const question = (task: Task, text: string): Question => ({ task, slug: text, question: text, answer: '' });
const questions = [
  question(commitment, 'When is an entry committed?'),
  question(store, 'What is a lock, and when is it locked?'),
  question(store, 'Who may block a write?'),
  question(threshold, 'How large is a quorum of commitment?'),
];

function search(topic: string, cwd = '/book'): readonly string[] | string {
  const found = searchQuestions(topic, tasks, questions, { root: '/book', cwd });
  return typeof found === 'string' ? found : found.map((one) => one.question);
}

test('accepts the usual task selectors and prefers them to keywords', () => {
  for (const word of ['3', 'task-03', 'commitment'])
    expect(search(word), word).toEqual(['When is an entry committed?']);
  expect(search('.', '/book/tasks/task-03-commitment')).toEqual(['When is an entry committed?']);
  expect(search('3 threshold')).toEqual([questions[0]?.question, questions[3]?.question]);
  expect(search('all')).toHaveLength(4);
});

test('treats a plain word as a topic even inside a task’s folder', () => {
  expect(search('byzantine', '/book/tasks/task-03-commitment')).toEqual([questions[3]?.question]);
  expect(search('nothing', '/book/tasks/task-03-commitment')).toContain('There are no interview questions');
});

test('matches a subtrack, a concept or words in the question', () => {
  expect(search('byzantine fault')).toEqual([questions[3]?.question]);
  expect(search('quorum')).toEqual([questions[0]?.question, questions[3]?.question]);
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
  expect(searchQuestions('19', tasks, [], { root: '/book', cwd: '/' })).toBe('task-19 has no interview questions.');
});
