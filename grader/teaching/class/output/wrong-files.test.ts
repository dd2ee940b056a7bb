import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { groupUnnamedFailures } from '../marking/unnamed-failures.ts';
import { currentGrader } from '../storage/grader-version.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { mistakeCommandOf, wrongFileOf, writeWrongFiles } from './wrong-files.ts';

const task = fakeTask('task-01-one');

/** A submission whose code is its id, and returns `actual` in the one row. */
function stored(id: string, actual: number, more: Partial<TaskResult> = {}): StoredSubmission {
  const failure = { summary: '', rows: [{ name: 'row', mismatch: { kind: 'value', actual } }] };
  const failed: TestResult = {
    name: 'a',
    suite: 'unit',
    source: '',
    points: 1,
    verdict: 'fail',
    runs: 1,
    events: 0,
    failure: fakeFailure(failure),
  };
  const result = { task: task.id, title: '', file: '', tests: [failed], points: 0, maxPoints: 1, ...more };
  const tasks = [{ suites: '', print: '', source: id, result }];
  return { id, entrantPrint: '', gradedBy: currentGrader, problem: null, ignored: [], tasks };
}

const groups = groupUnnamedFailures({
  tasks: [task],
  submissions: [
    stored('alone', 1),
    stored('first of two', 2),
    stored('second', 2),
    stored('named', 2, { diagnoses: [{ mistake: 'A', title: '', signals: [] }] }),
    stored('not loaded', 2, { problem: { kind: 'syntax', message: '' } }),
  ],
});

test('groups unnamed failures by their wrong values, biggest group first, with the shortest file', () => {
  expect(groups.map(({ submissions, source }) => [submissions.map(({ id }) => id), source])).toEqual([
    [['first of two', 'second'], 'second'],
    [['alone'], 'alone'],
  ]);
});

test.each([
  ['results', / task-01 results\/unnamed\/task-01-\w{8}\.ts "/],
  ['-r', / \.\/-r\/unnamed/],
  ["$(x)'s", / '\$\(x\)'\\''s\/unnamed\/[\w.-]+' "/],
])('the command names the folder %s safely', (out, command) => {
  for (const group of groups) expect(mistakeCommandOf(group, out)).toMatch(command);
});

test("removes the files of former groups, but not the instructor's", async () => {
  const out = scratchFolder();
  mkdirSync(join(out, 'unnamed'));
  writeFileSync(join(out, 'unnamed/mine.ts'), '');
  await writeWrongFiles(out, groups);
  expect(groups.map((group) => readFileSync(join(out, wrongFileOf(group)), 'utf8'))).toEqual(['second', 'alone']);
  await writeWrongFiles(out, []);
  expect(readdirSync(join(out, 'unnamed'))).toEqual(['mine.ts']);
});
