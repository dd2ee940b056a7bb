import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunResult } from '../../grading/results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
const FILE = 'task-01-log-replication/log-replication.ts';
copyTask(book, 'task-01-log-replication', /^resets nextIndex|^appends a client|^builds|^advances after|^steps down/);
const reference = readFileSync(join(book.root, 'solutions', FILE), 'utf8');

test('a new learner is sent to the introduction and to step 1', async () => {
  expect((await grade()).out).toContain('introduction: tasks/README.md');
  const { out } = await grade('1');
  expect(out).toMatch(/Step 1 of 6: Start as leader\n[^]*Next, write becomeLeader[^]*introduction: tasks\/README.md/);
});

test("a function that lacks a part of its last step fails only there, and every output has the test's name", async () => {
  book.write(`tasks/${FILE}`, reference.replace('reply.term > state.currentTerm', 'false'));
  const name = 'steps down on a higher term and ignores replies from old terms';
  expect((await grade('1')).out).toMatch(
    /Step 6 of 6: Handle stale replies and higher terms \(5 of 8 examples pass\)\s+✗/,
  );

  const { out: details } = await grade('1', '--details');
  expect(details).toContain('✗ steps down on a higher term');
  expect((await grade('1', '--format', 'junit')).out).toContain(`name="${name}"`);
  const { tasks } = JSON.parse((await grade('1', '--json')).out) as RunResult;
  expect(tasks[0]?.tests.at(-1)).toMatchObject({ name, step: 6 });
  expect((await grade('replay', '1', '--test', name)).out).toContain(name);
  expect((await grade()).out).not.toContain('introduction');
});
