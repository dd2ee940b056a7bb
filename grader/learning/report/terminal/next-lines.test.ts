import { expect, test } from 'vitest';
import type { TaskStatus } from '../../progress/task-status.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { nextLines } from './next-lines.ts';
import { plain } from './layout/paint.ts';
import { widthOf } from './layout/wrap.ts';

const options = { root: '/book', width: 80, paint: plain };
const task = fakeTask('task-03-commitment', {
  title: 'Commitment',
  needs: ['task-01-a', 'task-02-b'],
  file: 'commitment.ts',
});
const standing: TaskStatus = {
  task,
  last: 7,
  best: 7,
  isChanged: false,
  step: undefined,
  max: 20,
  started: true,
  isDone: false,
  isCurrent: true,
};
const completion = 'All tasks are solved.';
const goal = '**Goal.** The leader has sent its entries out. From which moment on\ncan an entry never be lost again?';

test('shows the next task with its prerequisites, goal and files', () => {
  expect(nextLines({ completion, next: standing, missing: [], goal, changed: [], due: 2 }, options).join('\n'))
    .toMatchInlineSnapshot(`
    "Next: task-03 Commitment                                          7 of 20 points
      For a hint about its last failure, run npx grade hint task-03. It builds on
      task-01 and task-02.

      Goal. The leader has sent its entries out. From which moment on can an entry
      never be lost again?

      Lesson:    tasks/task-03-commitment/README.md
      Your file: tasks/task-03-commitment/commitment.ts
      Run:       npx grade watch task-03

    2 interview questions are due: npx grade interview"
  `);
});

test('does not send the learner to a prerequisite that the edition leaves out', () => {
  const advice = { completion, next: standing, missing: [], omitted: ['task-02-b'], goal: '', changed: [], due: 0 };
  expect(nextLines(advice, options).join(' ').replaceAll(/\s+/g, ' ')).toContain(
    'It builds on task-01. This edition leaves out task-02: the grader supplies',
  );
});

test('handles no prerequisites, unsolved prerequisites and a missing statement', () => {
  const first = { ...standing, last: 0, best: 0, started: false, task: fakeTask('task-01-a') };
  expect(nextLines({ completion, next: first, missing: [], goal: '', changed: [], due: 0 }, options).join('\n'))
    .toMatchInlineSnapshot(`
    "Next: task-01 A fixture                                                20 points

      Lesson:    tasks/task-01-a/README.md
      Your file: tasks/task-01-a/part.ts
      Run:       npx grade watch task-01"
  `);
  const waiting = nextLines(
    { completion, next: { ...standing, started: false }, missing: ['task-02-b'], goal: '', changed: [], due: 0 },
    options,
  ).join(' ');
  expect(waiting.replaceAll(/\s+/g, ' ')).toContain(
    'It builds on task-01 and task-02. You can start before you solve task-02: the grader supplies any code that it needs.',
  );
});

test('shows completion and due questions when all tasks are solved', () => {
  expect(nextLines({ completion, next: null, missing: [], goal: '', changed: [], due: 0 }, options)).toEqual([
    'All tasks are solved.',
  ]);
  expect(nextLines({ completion, next: null, missing: [], goal: '', changed: [], due: 1 }, options)).toEqual([
    'All tasks are solved.',
    '',
    '1 interview question is due: npx grade interview',
  ]);
});

test('no line is wider than the terminal', () => {
  const lines = nextLines(
    { completion, next: standing, missing: [], goal: 'word '.repeat(60), changed: [], due: 12 },
    { ...options, width: 46 },
  );
  expect(lines.filter((line) => widthOf(line) > 46 && !line.includes('tasks/'))).toEqual([]);
});
