import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

const task = 'task-03-commitment';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, task, /a later leader replaces/);
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
const reference = read(`solutions/${task}/commitment.ts`);
const gradeTask = (...flags: string[]) => grade('3', '--seeds', '1', ...flags);

test('a cached failure has the same result, progress and follow-up commands', async () => {
  book.write(`tasks/${task}/commitment.ts`, reference.replace('termAt(quorumIndex) !== currentTerm', 'false'));
  const gradeToJson = () => gradeTask('--seed', '5', '--format', 'json', '--out', 'result.json');
  await gradeToJson();
  const files = ['result.json', '.grade/progress.json', `.grade/last/${task}.json`];
  const saved = files.map(read);
  for (const file of files) rmSync(join(book.root, file));
  const second = await gradeToJson();
  expect(second.code).toBe(1);
  expect(second.out).toContain('(cached)');
  expect(files.map(read)).toEqual(saved);
  expect((await grade('hint')).out).toContain('hint 1 of');
  // A replay defaults to the task and seed of the last failure.
  expect((await grade('replay')).out).toMatch(/\(Raft Fig\. 8d\), seed 5,[^]*AppendEntries/);
  expect(await grade('report')).toMatchObject({ code: 0, err: '' });
});

test.each(['--no-cache', '--fresh', '--isolated --unsafe', '--format gradescope --out results.json'])(
  '%s bypasses the cache',
  async (flags) => {
    book.write(`tasks/${task}/commitment.ts`, reference);
    await gradeTask();
    expect((await gradeTask()).out).toMatch(/^task-03 Commitment \(cached\) +1 of 1 test/);
    expect((await gradeTask(...flags.split(' '))).out).toMatch(/^task-03 Commitment +1 of 1 test/);
  },
);
