import { expect, test } from 'vitest';
import { taskStatuses } from '../../progress/task-status.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { plain } from './layout/paint.ts';
import { solvedLines } from './solved-lines.ts';
import type { SolvedView } from '../views/solved-view.ts';
import { widthOf } from './layout/wrap.ts';

const options = { root: '/book', width: 80, paint: plain };
const statuses = taskStatuses([fakeTask('task-01-a'), fakeTask('task-02-b', { title: 'Log matching' })], {
  'task-01-a': { best: 20, last: 20 },
});
const next = statuses[1] ?? null;
const solved: SolvedView = {
  otherDesignCount: 2,
  solution: 'npx grade solution task-01',
  question: 'Why *five* servers?',
  interview: 'npx grade interview task-01',
};

const rules = '- A leader never deletes an entry.\n- A follower saves its `log` before it replies.';

test('shows the rules, and then the solutions, interview questions and the next task, each with its command or key', () => {
  const goal = `**Goal.** A message\narrives. ${'You write the answer to it. '.repeat(9)}`;
  expect(solvedLines(solved, { statuses, rules, next, goal }, false, options).join('\n')).toMatchInlineSnapshot(`
    "  ✓ Solved. 1 of 2 tasks done.

      What to remember
      - A leader never deletes an entry.
      - A follower saves its \`log\` before it replies.

      Compare with 3 correct solutions                    npx grade solution task-01
      Interview questions                                npx grade interview task-01
        Why five servers?

      Next: task-02 Log matching                             npx grade watch task-02
        Goal. A message arrives. You write the answer to it. You write the answer to
        it. You write the answer to it. You write the answer to it. You write the
        answer to it. You write the answer to it. You write the answer to it. You w…"
  `);
  const keys = solvedLines(solved, { statuses, rules, next, goal }, true, options).flatMap(
    (line) => / {2}(key .)$/.exec(line)?.[1] ?? [],
  );
  expect(keys).toEqual(['key s', 'key i', 'key n']);
});

test('omits empty sections and reports when all tasks are solved', () => {
  expect(
    solvedLines(
      { ...solved, otherDesignCount: null, question: null },
      { statuses, rules: '', next: null, goal: '' },
      false,
      options,
    ),
  ).toEqual(['  ✓ Solved. 1 of 2 tasks done.', '', '  All tasks are solved.']);
});

test('fits a small terminal in height and width', () => {
  const lines = solvedLines(
    { ...solved, question: 'word '.repeat(25) },
    { statuses, rules: `- ${'word '.repeat(25)}\n`.repeat(4), next, goal: 'word '.repeat(99) },
    false,
    options,
  );
  expect(lines.length).toBeLessThanOrEqual(21);
  expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(80);
});
