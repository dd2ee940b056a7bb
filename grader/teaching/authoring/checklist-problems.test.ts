import { expect, test } from 'vitest';
import type { Task } from '../../grading/results/model.ts';
import { checklistProblems } from './checklist-problems.ts';

const task = {
  id: 'task-05-a',
  manifest: { steps: [{}], exports: ['onVote'], tests: [{ name: 'first', title: 'votes once' }] },
} as unknown as Task;
const item = { task: task.id, file: 'list.ts', title: 'the term is old' };

test('accepts a test by its name or title, and ignores other tasks', () => {
  const own = { ...item, step: 1, affects: ['onVote'], tests: ['first', 'votes once'] };
  expect(checklistProblems(task, [own, { ...item, task: 'task-06-b', step: 9 }])).toEqual([]);
});

test('reports each step, function and test that the task lacks', () => {
  expect(checklistProblems(task, [{ ...item, step: 2, affects: ['onVotes'], tests: ['second'] }])).toEqual(
    ['step 2', 'exported function onVotes', 'test “second”'].map(
      (missing) => `list.ts: the task has no ${missing}. Correct the item “the term is old”.`,
    ),
  );
});
