import { appendFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { saveQuizOutcome } from '../../../learning/progress/practice-store.ts';

const submission = 'export const part = 1;';
const book = fixtureWorkbook([
  { id: 'task-01-good', testNames: ['a'], suite: `test('a', async () => { await submission(); });`, submission },
  {
    id: 'task-02-bad',
    testNames: ['b'],
    suite: `test('b', async () => { (await submission()).part(); });`,
    submission,
  },
  { id: 'task-03-open', testNames: ['c'], suite: `test('c', async () => {});`, submission },
]);
const { grade } = gradeIn(book);
for (const folder of ['templates', 'grader/apps/web'])
  cpSync(fileURLToPath(new URL(`../../../../${folder}`, import.meta.url)), join(book.root, folder), {
    recursive: true,
  });

const page = (): string => readFileSync(join(book.root, '.grade/report.html'), 'utf8');

test('reports the stored results in any format without running tests', async () => {
  const nothing = await grade('report', '--format', 'markdown');
  expect(nothing).toMatchObject({
    code: 2,
    out: '',
    err: 'There is nothing to report yet. Grade a task first: npx grade task-01\n',
  });
  // The HTML report works even before anything is graded.
  expect(await grade('report')).toEqual({ code: 0, out: 'Report: .grade/report.html\n', err: '' });
  expect(page()).toContain('0 of 3 tasks done');
  const graded = await grade('1', '2', '--format', 'markdown', '--out', '-');
  expect(graded.code).toBe(1);
  expect(await grade('report', '1', '2', '--format', 'md', '--out', '-')).toEqual({
    code: 0,
    out: graded.out,
    err: '',
  });
  expect(await grade('report')).toEqual({ code: 0, out: 'Report: .grade/report.html\n', err: '' });
  expect(page()).toContain('1 of 3 tasks done, 1 of 3 points');
});

test('prints the practice record, and writes pages that have it', async () => {
  book.write('tasks/production/interview.md', '## Zones?\n\nThree.\n');
  await saveQuizOutcome(book.root, { lesson: 'production', card: 'zones', isCorrect: false }, new Date(0));
  const { code, out, err } = await grade('report', '--html');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  const markdown = (await grade('report', '--markdown=-')).out;
  for (const text of [page(), markdown]) expect(text).toContain('Your weakest topic is “Consensus in production”');
  for (const text of [out, page(), markdown])
    expect(text).toMatch(/Quiz: 0 of 1 right. Cards: 0 of 1 seen, 1 due[^]*npx grade interview production[^]*Before /);
  expect(markdown).toMatch(/^## The Consensus/);
  expect((await grade('report', '--format', 'csv')).out).not.toContain('Quiz');
});

test('warns about outdated and missing results', async () => {
  appendFileSync(join(book.root, 'tasks/task-01-good/part.ts'), '\n// edited\n');
  const { code, out, err } = await grade('report', '1', '3', '--format', 'csv');
  expect(code).toBe(0);
  expect(out.split('\r\n')).toHaveLength(3);
  expect(err).toMatch(
    /^task-01 was saved after its last grading.*\ntask-03 has not been graded yet\. Grade it first: npx grade task-03\n$/,
  );
});

test.runIf(process.platform === 'linux')("--open prints the page's path when there is no browser", async () => {
  const { code, out, err } = await grade('report', '2', '--open');
  expect({ code, out }).toEqual({ code: 0, out: 'Report: .grade/report.html\n' });
  expect(err).toBe(
    `No browser could be opened. Open this file in a browser: ${join(book.root, '.grade/report.html')}\n`,
  );
});
