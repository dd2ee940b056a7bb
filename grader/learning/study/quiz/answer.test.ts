import { expect, test } from 'vitest';
import { checkAnswer, parseAnswer } from './answer.ts';
import type { AnswerForm, QuizQuestion } from './question.ts';

const servers: AnswerForm = { kind: 'several', options: ['S1', 'S2', 'S3'] };
const choice: AnswerForm = { kind: 'one', options: ['X', 'Y', 'none'] };
const index: AnswerForm = { kind: 'number', max: 6 };
const latency: AnswerForm = { kind: 'number', unit: 'ms' };
const clusters: AnswerForm = { kind: 'several', options: ['A', 'B', 'C'] };
const breaks: AnswerForm = { kind: 'one', options: ['safety', 'liveness', 'nothing'] };

test.for<[string, AnswerForm, string[]]>([
  ['S1,S3', servers, ['1 or 3', 'servers 1 & 3', '{S1, S3}', 'S1S3', 'all but S2', 'server 1 server 3']],
  ['S1,S2,S3', servers, ['S1-S3', '1 to 3', 'all of them', 'every server']],
  ['', servers, ['neither', 'no server', 'None of them.', 'nobody']],
  ['B,C', clusters, ['BC', 'both B and C', 'clusters b/c']],
  ['A', clusters, ['cluster A', 'site A', 'only a']],
  [
    '4',
    index,
    ['4 servers', 'index 4', 'up to 4', 'up to index 4', 'f=4', 'f = 4', 'four', 'at most 4 voting servers'],
  ],
  ['A,C', clusters, ['A, nil, C', 'A in round 0 and C from round 2']],
  ['', clusters, ['nil', 'nil, nil, nil']],
  ['3', index, ['3?', 'the first 3']],
  ['safety', breaks, ['unsafe', 'saftey']],
  ['35', latency, ['after 35 milliseconds', '35ms']],
  ['nothing', breaks, ['none', 'neither', 'It breaks nothing.']],
  ['none', choice, ['nothing', 'no value']],
])('reads natural ways to say [%s]', ([expected, form, texts]) => {
  for (const text of texts) expect(parseAnswer(form, text)?.join(), text).toBe(expected);
});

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
  for (const text of [
    '',
    ',',
    'and',
    'S1 S4',
    '13',
    '3-1',
    'S1-S4',
    '2 servers',
    '2 of them',
    'both',
    'no',
    'all but S4',
    'neither S1 nor S2',
    'not S1',
    'none S1',
  ])
    expect(parseAnswer(servers, text), text).toBeNull();
  for (const text of ['X Y', 'XY', 'X or Y', 'all', 'nine']) expect(parseAnswer(choice, text), text).toBeNull();
  for (const text of [
    '',
    '7',
    '-1',
    '2.5',
    '1 2',
    '2 ms',
    '1e0',
    '3 or 4',
    '2f+1',
    'below 4',
    'after 4',
    'not 4',
    '1-4',
    'term 2',
    'S3',
  ])
    expect(parseAnswer(index, text), text).toBeNull();
  for (const text of ['35 s', '3 servers', 'none']) expect(parseAnswer(latency, text), text).toBeNull();
  for (const text of ['a cluster', 'BD', 'AA']) expect(parseAnswer(clusters, text), text).toBeNull();
  for (const text of ['safe', 'both', 'not safety']) expect(parseAnswer(breaks, text), text).toBeNull();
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
