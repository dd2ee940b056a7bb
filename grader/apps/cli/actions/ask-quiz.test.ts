import { expect, test } from 'vitest';
import type { QuizOutcome } from '../../../learning/progress/weak-spots.ts';
import { plain } from '../../../learning/report/terminal/layout/paint.ts';
import { TOPIC_NAMES } from '../../../learning/study/quiz/quiz-topics.ts';
import { createQuiz } from '../../../learning/study/quiz/quiz.ts';
import type { CodeChange } from '../../../grading/workbook/code-change.ts';
import { askQuiz } from './practise-quiz.ts';

const change: CodeChange = {
  name: 'forgetful',
  task: 'task-05-votes',
  protocol: 'Raft',
  description: 'Votes are not saved.',
  breaks: 'safety',
  explanation: 'A server can vote twice.',
  events: ['S2 crashes.'],
  diff: [{ first: 1, second: 1, lines: [{ of: 'first', text: 'await persist();' }] }],
  card: 'votes',
};
const changes = [change, { ...change, name: 'other' }];

async function play(
  typed: string[],
  { isSolved = false, width = 200, quiz = createQuiz({ topics: ['changes'], seed: 2 }, changes) } = {},
) {
  const [lines, saved]: [string[], QuizOutcome[]] = [[], []];
  const ending = await askQuiz(quiz, {
    changes,
    isSolved: () => isSolved,
    lessonFolderOf: () => 'tasks/votes',
    ask: async () => {
      const text = typed.shift();
      return text === undefined ? { kind: 'interrupted' } : { kind: 'line', text };
    },
    print: (printed) => lines.push(...printed),
    save: async (outcome) => void saved.push(outcome),
    options: { root: '', width, paint: plain },
  });
  return { ...ending, lines, saved, text: lines.join('\n') };
}

test('answers a wrong choice with the witness and the lesson, and saves each outcome', async () => {
  const { text, results, saved, isInterrupted } = await play(['nothing', '', 'Safety']);
  expect(text).toContain(
    '✗ Not quite. The answer is: safety.\n\n  - A server can vote twice.\n    1. S2 crashes.\n\n  Lesson: tasks/votes/README.md',
  );
  expect([results, isInterrupted]).toEqual([[false, true], false]);
  expect(saved).toEqual(
    results.map((isCorrect, i) => ({ lesson: change.task, card: 'votes', change: changes[i]?.name, isCorrect })),
  );
});

test('counts neither unreadable input nor a skipped question', async () => {
  const { text, results, saved } = await play(['', 'banana', 'safety liveness', 'safety', '', 'skip']);
  expect(text.match(/can't be read as an answer/g)).toHaveLength(3);
  expect([results, saved.length]).toEqual([[true], 1]);
});

test('keeps the answers given before a stop', async () => {
  expect(await play(['safety', 'q'])).toMatchObject({ saved: [{ isCorrect: true }], isInterrupted: false });
  expect(await play(['safety', ''])).toMatchObject({ saved: [{ isCorrect: true }], isInterrupted: true });
});

test('shows code of an unsolved task only after a warning is confirmed', async () => {
  expect((await play(['code', '', 'nothing'])).text).not.toContain('persist');
  expect((await play(['code', 'y'])).text).toMatch(/not solved yet[^]*- await persist/);
  expect((await play(['code'], { isSolved: true })).text).toContain('- await persist');
});

test.for([40, 80])('every kind of question fits %i columns', async (width) => {
  const quiz = createQuiz({ topics: TOPIC_NAMES, seed: 1, count: 35 }, changes);
  const { lines, isInterrupted } = await play(Array<string>(70).fill('skip'), { width, quiz });
  expect(isInterrupted).toBe(false);
  expect(lines.filter(({ length }) => length > width)).toEqual([]);
});

test('sets the change apart', async () => {
  const quiz = createQuiz({ topics: ['changes'], seed: 1, count: 1 }, changes);
  expect((await play([], { quiz })).text).toMatch(/\n\n {2}│ Votes are not saved\.\n\n/);
});
