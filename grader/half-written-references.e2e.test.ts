import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { gradeIn } from './cli/testing/grade-in.ts';
import { nextView } from './report/views/next-view.ts';
import type { RunResult } from './results/model.ts';
import { copyTask } from './testing/copy-task.ts';
import { stubsOf, withStubs } from './testing/partly-written.ts';
import { sample } from './testing/sample.ts';
import { emptyWorkbook } from './testing/workbook.ts';
import { discover } from './workbook/discover.ts';
import { taskFolder, taskSubpath } from './workbook/task-folders.ts';

const { tasks } = await discover(join(import.meta.dirname, '..'));
const book = emptyWorkbook();

// The reference can't stand in for the stubs of a whole node, so such a file gets no early check.
const divisible = sample(
  tasks.filter(({ id, manifest }) => !manifest.checkpoints && manifest.exports.length > 1 && id !== 'whole-raft'),
);
const ids = divisible.map(({ id }) => id);
const written = new Map<string, readonly string[]>();
let results: RunResult['tasks'];

beforeAll(async () => {
  for (const { id } of tasks) copyTask(book, id);
  for (const { id, manifest } of divisible) {
    const read = (folder: string): string =>
      readFileSync(join(book.root, folder, taskSubpath(id), manifest.file), 'utf8');
    const names = stubsOf(read('tasks'));
    const count = Math.floor(names.length / 2);
    written.set(
      id,
      manifest.exports.filter((name) => names.slice(0, count).includes(name)),
    );
    book.write(`${taskFolder(id)}/${manifest.file}`, withStubs(read('solutions'), names.slice(count)));
  }
  const { out, err } = await gradeIn(book).spawnGrade(...ids, '--seeds', '1', '--json');
  expect(err).toBe('');
  results = (JSON.parse(out) as RunResult).tasks;
}, 600_000);

test.each(ids)('the first half of the reference of %s is right so far', (id) => {
  const result = results.find(({ task }) => task === id);
  expect(result && nextView(result, book.root)?.sentence).toContain(`Right so far: ${written.get(id)?.join(', ')}.`);
});
