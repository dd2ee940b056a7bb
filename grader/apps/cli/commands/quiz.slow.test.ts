import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatAnswer } from '../../../learning/study/quiz/answer.ts';
import type { QuizQuestion } from '../../../learning/study/quiz/question.ts';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = fixtureWorkbook([{ id: 'task-03-commitment', testNames: ['a'], suite: '', submission: '' }]);
const { grade } = gradeIn(book);
const read = (file: string) => readFileSync(join(book.root, file), 'utf8');

test('the printed seed repeats a quiz, and printing records nothing', async () => {
  const { code, out } = await grade('quiz', 'raft', '--count', '4', '--json');
  const { seed, questions } = JSON.parse(out) as { seed: number; questions: unknown[] };
  expect([code, questions.length]).toEqual([0, 4]);
  expect((await grade('quiz', 'raft', '--count', '4', '--json', '--seed', String(seed))).out).toBe(out);
  expect(existsSync(join(book.root, '.grade'))).toBe(false);
});

test('writes a sheet without answers or seed, and a separate key', async () => {
  const quiz = ['quiz', '--seed', '4711'];
  const { questions } = JSON.parse((await grade(...quiz, '--json')).out) as { questions: QuizQuestion[] };
  expect((await grade(...quiz, '--format', 'markdown', '--out', 'exam/1.md')).out).toBe(
    'Sheet: exam/1.md\nKey:   exam/1-key.md\n',
  );
  const [sheet, key] = [read('exam/1.md'), read('exam/1-key.md')];
  expect(key.match(/(?<=^\*\*).*(?=\*\*$)/gm)).toEqual(questions.map((one) => formatAnswer(one.form, one.key)));
  for (const { prompt } of questions) expect(sheet).toContain(prompt);
  for (const secret of ['4711', ...questions.flatMap(({ witnesses }) => witnesses.map(({ text }) => text))])
    expect([sheet.includes(secret), key.includes(secret)], secret).toEqual([false, true]);
  expect((await grade(...quiz, '--format', 'markdown', '--out', '-')).out).toBe(sheet);
});

test('overwrites no file that was named with --out', async () => {
  book.write('notes-key.md', 'mine');
  expect((await grade('quiz', '--format', 'markdown', '--out', 'notes.md')).err).toContain('already exists');
  expect([read('notes-key.md'), existsSync(join(book.root, 'notes.md'))]).toEqual(['mine', false]);
});

test.for([
  ['paxos', 'needs an interactive terminal'],
  ['paxso', 'Did you mean "paxos"?'],
  ['changes', 'no questions about changes'],
  ['--count 0', 'from 1 to 100'],
  ['--seed x', '--seed needs a whole number'],
  ['--format html', 'markdown and json'],
  ['--out a.md', 'requires --format markdown'],
  ['--format markdown --json', 'either'],
  ['--format markdown --out a.ts', 'ends in .md'],
  ['--format markdown --out grade.mjs/a.md', "can't be written"],
])('explains what is wrong with `quiz %s`', async ([args = '', message]) => {
  const { code, out, err } = await grade('quiz', ...args.split(' '));
  expect(code).toBe(2);
  expect((args.includes('--json') ? out : err).replaceAll(/\s+/g, ' ')).toContain(message);
});

test('a short seed gives every topic, and its long form gives the same quiz', async () => {
  const { out, err } = await grade('quiz', '--json', '--seed', '7');
  expect(JSON.parse(out)).toMatchObject({
    seed: 7,
    topics: expect.arrayContaining(['certificates', 'locks']) as unknown,
  });
  expect(err).toBe('');
  expect((await grade('quiz', '--json', '--seed', '10000000007')).out).toBe(out);
});

test('a new quiz has a short seed', async () => {
  const { seed } = JSON.parse((await grade('quiz', 'reads', '--json')).out) as { seed: number };
  expect(seed).toBeLessThan(2 ** 32);
});
