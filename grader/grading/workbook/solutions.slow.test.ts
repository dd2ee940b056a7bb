import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { listFiles } from '../cache/snapshot.ts';
import type { RunResult } from '../results/model.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, 'task-03-commitment', /^finds the highest|a later leader replaces/);
copyTask(book, 'task-11-paxos-prepare');
const REFERENCE = 'solutions/task-03-commitment/commitment.ts';
const correct = readFileSync(join(book.root, REFERENCE), 'utf8');
/** Of the two tests, only the cluster's notices this bug. */
const faulty = correct.replace('termAt(quorumIndex) !== currentTerm', 'false');

beforeEach(() => book.write(REFERENCE, correct));

const readFiles = () =>
  ['.grade', 'tasks', 'solutions']
    .flatMap((folder) => listFiles(join(book.root, folder)))
    .map((file) => [file, readFileSync(file, 'base64')]);

test('grades the reference, and leaves the files, points and last result as they were', async () => {
  const { code, out } = await grade('3', '--reference');
  expect(out).toMatch(/\(reference\) +2 of 2 tests, 3 of 3 points\nGraded the reference solutions\./);
  expect(code).toBe(0);
  expect(existsSync(join(book.root, '.grade'))).toBe(false);

  expect((await grade('3')).code).toBe(1);
  const before = readFiles();
  book.write(REFERENCE, faulty);
  expect((await grade('3', '--reference', '--html', 'failure.html')).code).toBe(1);
  book.write(REFERENCE, correct);
  expect(readFiles()).toEqual(before);
  expect(readFileSync(join(book.root, 'failure.html'), 'utf8')).toContain('Reference solutions</h1>');
});

test('a run that the reference fails counts, and the printed command replays it', async () => {
  book.write(REFERENCE, faulty);
  const { code, out } = await grade('3', '--reference');
  expect(out).toContain('1 of 2 tests');
  expect(out).not.toContain('npx grade hint');
  expect(code).toBe(1);
  const [, replay = ''] = /npx grade (replay task-03 --reference --seed \d+)/.exec(out) ?? [];
  expect(await grade(...replay.split(' '))).toMatchObject({ code: 1, out: expect.stringContaining('✗') as string });
});

test.each(['csv', 'junit', 'github', 'gradescope', 'exercism', 'markdown'])(
  '%s says that it is about the reference, and its failure fails the command',
  async (format) => {
    book.write(REFERENCE, `const = ;\n${correct}`);
    const { code, out } = await grade('3', '--reference', '--format', format, '--out', '-');
    expect(out).toMatch(/\(reference\)|Graded the reference solutions/);
    expect(code).toBe(1);
  },
);

test('a reference that does not compile fails with its line, and no other task is blamed', async () => {
  book.write(REFERENCE, `const = ;\n${correct}`);
  const { code, out } = await grade('all', '--reference', '--json');
  const { tasks, graderError } = JSON.parse(out) as RunResult;
  expect({ code, graderError }).toEqual({ code: 1 });
  expect(tasks[0]).toMatchObject({ file: REFERENCE, reference: true, problem: { kind: 'syntax', line: 1 } });
  expect(new Set(tasks[1]?.tests.map(({ verdict }) => verdict))).toEqual(new Set(['not-run']));
});

test('says what is missing without a task or a reference', async () => {
  expect(await grade('--reference')).toMatchObject({
    code: 2,
    err: expect.stringContaining('all --reference') as string,
  });
  book.write('solutions/task-11-paxos-prepare/copy.ts', '');
  const { code, err } = await grade('11', '--reference');
  expect(err).toContain('solutions/task-11-paxos-prepare needs exactly one TypeScript file');
  expect(code).toBe(2);
});
