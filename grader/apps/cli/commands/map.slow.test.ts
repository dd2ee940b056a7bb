import { cpSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const FILE = 'tasks/task-01-one/part.ts';
const CORRECT = 'export const part = () => true;\n';
const BROKEN = 'export const part = () => false;\n';
const NOTICE = '1 file has changed since it was graded. Run: npx grade task-01';

const book = fixtureWorkbook([
  {
    id: 'task-01-one',
    testNames: ['a', 'b'],
    suite: `test('a', async () => {});
      test('b', async () => { if (!(await submission()).part()) throw new Error('wrong'); });`,
    submission: CORRECT,
  },
]);
const { grade } = gradeIn(book);

beforeAll(() => {
  cpSync(join(import.meta.dirname, '../../../../templates'), join(book.root, 'templates'), { recursive: true });
});

async function gradeSource(source: string): Promise<void> {
  book.write(FILE, source);
  await grade('1');
}

/** The map, the output of `next`, and the HTML page. */
async function overviews(): Promise<readonly string[]> {
  await grade('report');
  return [(await grade()).out, (await grade('next')).out, readFileSync(join(book.root, '.grade/report.html'), 'utf8')];
}

test('shows the latest points beside the best after a regression', async () => {
  await gradeSource(CORRECT);
  await gradeSource(BROKEN);
  for (const text of await overviews()) {
    expect(text).toContain('1 of 2 points (best 2)');
    expect(text).not.toMatch(/All tasks (are|passed)|file changed/);
  }
  expect((await grade()).out).toMatch(/✗ task-01 .* 1 of 2 \(best 2\)/);
  expect(JSON.parse((await grade('next', '--json')).out)).toMatchObject({ next: { last: 1, best: 2 }, changed: [] });
});

test('reports an edit until it is undone, whatever the modification time', async () => {
  await gradeSource(CORRECT);
  book.write(FILE, BROKEN);
  utimesSync(join(book.root, FILE), 1, 1);
  await grade('next', '1');
  for (const text of await overviews()) {
    expect(text).toContain(NOTICE);
    expect(text).not.toContain('All tasks are solved');
  }
  expect((await grade()).out).toMatch(/\? task-01 .* 2 of 2 \(file changed\)/);
  expect(JSON.parse((await grade('next', '--json')).out)).toMatchObject({ next: null, changed: ['task-01-one'] });
  rmSync(join(book.root, FILE));
  expect((await grade()).out).toContain(NOTICE);
  book.write(FILE, CORRECT);
  for (const text of await overviews()) expect(text).toContain('All tasks are solved');
});

test('uses modification times for progress without a hash', async () => {
  await gradeSource(CORRECT);
  book.write('.grade/progress.json', JSON.stringify({ version: 1, tasks: { 'task-01-one': { best: 2, last: 2 } } }));
  expect((await grade()).out).toContain('All tasks are solved');
  utimesSync(join(book.root, FILE), 4e9, 4e9);
  expect((await grade()).out).toContain(NOTICE);
});
