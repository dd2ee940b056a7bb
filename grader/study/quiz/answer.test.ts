import { expect, test } from 'vitest';
import { checkAnswer, parseAnswer } from './answer.ts';
import type { AnswerForm, QuizQuestion } from './question.ts';

const servers: AnswerForm = { kind: 'several', options: ['S1', 'S2', 'S3'] };
const choice: AnswerForm = { kind: 'one', options: ['X', 'Y', 'none'] };
const index: AnswerForm = { kind: 'number', max: 6 };
const latency: AnswerForm = { kind: 'number', unit: 'ms' };

test('reads an answer as people type it', () => {
  for (const text of ['S1 S3', 's3,s1', ' 1, and 3. ', 'S1; S3; S1', 'Ｓ１，Ｓ３'])
    expect(parseAnswer(servers, text), text).toEqual(['S1', 'S3']);
  expect(parseAnswer(servers, '"None"')).toEqual([]);
  expect(parseAnswer(servers, 'all')).toEqual(['S1', 'S2', 'S3']);
  expect(parseAnswer(choice, 'none')).toEqual(['none']);
  expect(parseAnswer(index, '06')).toEqual(['6']);
  expect(parseAnswer(latency, '35 ms')).toEqual(['35']);
});

test('does not guess at anything else', () => {
  for (const text of ['', ',', 'and', 'S1 S4', '13', '1-3', 'not S1', 'none S1'])
    expect(parseAnswer(servers, text), text).toBeNull();
  for (const text of ['X Y', 'all', 'x?']) expect(parseAnswer(choice, text), text).toBeNull();
  for (const text of ['', '7', '-1', '2.5', '1 2', '2 ms', '1e0']) expect(parseAnswer(index, text), text).toBeNull();
  expect(parseAnswer(latency, '35 s')).toBeNull();
});

const question: QuizQuestion = {
  setting: [],
  figures: [],
  prompt: '',
  form: servers,
  key: ['S1', 'S2'],
  witnesses: [{ text: 'general' }, ...servers.options.map((option) => ({ option, text: option }))],
  misconceptions: [
    { answer: ['S1', 'S2'], text: 'harmless here' },
    { answer: ['S1', 'S3'], text: 'length' },
    { answer: [], text: 'one cause' },
    { answer: [], text: 'another cause' },
  ],
  study: { lesson: '', card: '' },
};

test('explains only the options that were missed or wrongly chosen', () => {
  expect(checkAnswer(question, ['S1', 'S3'])).toMatchObject({
    isCorrect: false,
    verdict: 'Not quite. The answer is: S1 and S2.',
    witnesses: [{ text: 'general' }, { text: 'S2' }, { text: 'S3' }],
    misconception: 'length',
  });
});

test('names no misconception for a right answer, or if several fit', () => {
  expect(checkAnswer(question, ['S1', 'S2'])).toMatchObject({ isCorrect: true, misconception: undefined });
  expect(checkAnswer(question, [])).toMatchObject({ isCorrect: false, misconception: undefined });
});
