import { expect, test } from 'vitest';
import type { TaskResult } from '../../../grading/results/model.ts';
import { hintLevelLines } from './hint-lines.ts';
import { plain } from './layout/paint.ts';

const result: TaskResult = {
  task: 'task-03-commitment',
  title: 'Commitment',
  file: 'f.ts',
  tests: [],
  points: 0,
  maxPoints: 20,
};
const sequence = {
  id: 'X',
  hints: [
    { title: 'a question', paragraphs: ['Why?'] },
    { title: 'things to check', paragraphs: ['Check:'], items: [`One ${'long '.repeat(16)}item.`, 'Another.'] },
    { title: 'the fix', paragraphs: ['Do it.'] },
  ],
};
const options = { root: '/book', width: 80, paint: plain };
const walkthrough = { step: { number: 2, title: 'Count' }, markdown: 'Count once.' };

test('offers the walkthrough after the last hint, and shows it when asked again', () => {
  const textAt = (level: number) => hintLevelLines(result, sequence, level, options, true, walkthrough).join('\n');
  expect(textAt(3)).toMatch(/Do it\.\s+That was the last hint.*step 2:\s+key h$/);
  expect(textAt(4)).toMatch(/the walkthrough of step 2\s+Count once\./);
});

test('numbers only the hints that there are, and indents a list', () => {
  const short = { id: 'X', hints: sequence.hints.slice(1, 2) };
  const text = hintLevelLines(result, short, 1, options, true).join('\n');
  expect(text).toMatch(/hint 1 of 1, things to check\n\n {2}Check:\n\n {2}- One .*\n {4}long .*\n {2}- Another\./);
});

test('ends a hint with the next command, or with a key or save prompt in watch mode', () => {
  const last = (step: number, isWatchMode: boolean): string | undefined =>
    hintLevelLines(result, sequence, step, { root: '/book', width: 80, paint: plain }, isWatchMode).at(-1);
  expect([1, 3, 4].map((step) => last(step, false))).toEqual([
    '  The next hint: npx grade hint task-03',
    '  That was the last hint. Fix it, then grade again: npx grade task-03',
    '  That was the last hint. Fix it, then grade again: npx grade task-03',
  ]);
  expect([1, 3, 4].map((step) => last(step, true))).toEqual([
    '  The next hint: key h',
    '  That was the last hint. Fix it, then save.',
    '  That was the last hint. Fix it, then save.',
  ]);
});
