import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { gradeIn } from './cli/testing/grade-in.ts';
import { discover } from './workbook/discover.ts';
import { isNotWritten } from './results/is-not-written.ts';
import type { RunResult } from './results/model.ts';
import { copyTask } from './testing/copy-task.ts';
import { stubsOf, withStubs } from './testing/partly-written.ts';
import { nextView } from './report/views/next-view.ts';
import { emptyWorkbook } from './testing/workbook.ts';
import { solutionFolder, taskFolder, taskSubpath } from './workbook/task-folders.ts';
import { isElective } from './workbook/task-id.ts';
import { sample } from './testing/sample.ts';

const { tasks, broken } = await discover(join(import.meta.dirname, '..'));
const ids = tasks.map(({ id }) => id);
const book = emptyWorkbook();
const { spawnGrade } = gradeIn(book);

/** One seed per scenario is enough here: `npm run test:suites` uses all the seeds that learners get. */
async function gradeAll(selectors = ['all', ...ids.filter(isElective)]) {
  const { out, err } = await spawnGrade(...selectors, '--seeds', '1', '--json');
  expect(err).toBe('');
  const { tasks: results } = JSON.parse(out) as RunResult;
  return new Map(results.map((result) => [result.task, result]));
}

beforeAll(() => {
  for (const id of ids) copyTask(book, id);
});

test('every task can be read', () => {
  expect(broken).toEqual([]);
  expect(ids.length).toBeGreaterThanOrEqual(20);
});

describe('the starter', () => {
  let graded: Awaited<ReturnType<typeof gradeAll>>;
  beforeAll(async () => {
    graded = await gradeAll();
  });

  test.each(ids)('of %s fails every test as not written', (id) => {
    expect(graded.get(id)?.tests.filter((result) => !isNotWritten(result))).toEqual([]);
    expect(graded.get(id)?.points).toBe(0);
  });
});

describe('the first half of the reference', () => {
  // The reference can't stand in for the stubs of a whole node, so such a file gets no early check.
  const divisible = sample(tasks.filter(({ id, manifest }) => manifest.exports.length > 1 && id !== 'whole-raft'));
  // Every row that calls these also calls a later function that reads their private data.
  const untestable: Readonly<Record<string, readonly string[]>> = { 'task-14-multi-paxos': ['onPromise', 'propose'] };
  const written = new Map<string, readonly string[]>();
  let graded: Awaited<ReturnType<typeof gradeAll>>;
  beforeAll(async () => {
    for (const { id, manifest } of divisible) {
      const read = (folder: string): string =>
        readFileSync(join(book.root, folder, taskSubpath(id), manifest.file), 'utf8');
      const names = stubsOf(read('tasks'));
      const count = Math.floor(names.length / 2);
      written.set(id, names.slice(0, count));
      book.write(`${taskFolder(id)}/${manifest.file}`, withStubs(read('solutions'), names.slice(count)));
    }
    graded = await gradeAll(divisible.map(({ id }) => id));
  }, 600_000);

  test.each(divisible.map(({ id }) => id))('of %s is right so far', (id) => {
    const result = graded.get(id);
    const right = written.get(id)?.filter((name) => !untestable[id]?.includes(name));
    expect(result && nextView(result, book.root)?.sentence).toContain(`Right so far: ${right?.join(', ')}.`);
  });
});

describe('the reference', () => {
  let graded: Awaited<ReturnType<typeof gradeAll>>;
  beforeAll(async () => {
    for (const { id, manifest } of tasks) {
      copyFileSync(join(book.root, solutionFolder(id), manifest.file), join(book.root, taskFolder(id), manifest.file));
    }
    graded = await gradeAll();
  }, 600_000);

  test.each(ids)('of %s passes every test', (id) => {
    expect(graded.get(id)?.tests.filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
    expect(graded.get(id)?.points).toBeGreaterThanOrEqual(20);
  });
});
