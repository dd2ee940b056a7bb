import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import glob from 'fast-glob';
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { gradeIn } from '../../cli/testing/grade-in.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../workbook/discover.ts';

/*
 * Each draft's screen and hints lie beside it. After a change to what learners read, rewrite them with
 * `npm run test:slow -- gallery --update`, and read the diff as a learner would.
 */

const folder = join(import.meta.dirname, 'drafts');
const bugs = parse(readFileSync(join(import.meta.dirname, 'bugs.yaml'), 'utf8')) as Record<
  string,
  { lines: number[] }[]
>;
const book = emptyWorkbook();
const { grade } = gradeIn(book);
const { tasks } = await discover(join(import.meta.dirname, '../../..'));
const taskOf = (draft: string) => tasks.find(({ id }) => draft.startsWith(`${id}/`)) ?? expect.fail(draft);
for (const { id } of tasks) copyTask(book, id);
cpSync(join(import.meta.dirname, '../../../tasks/shared-mistakes'), join(book.root, 'tasks/shared-mistakes'), {
  recursive: true,
});
const copies = (await discover(book.root)).tasks;

test('every draft has its bugs listed', () => {
  const drafts = glob.sync('*/*.ts.txt', { cwd: folder }).map((file) => file.replace('.ts.txt', ''));
  expect(drafts.sort()).toEqual(Object.keys(bugs).sort());
});

test.for(Object.keys(bugs))('%s', async (draft) => {
  vi.stubEnv('COLUMNS', '80');
  const { id } = taskOf(draft);
  const { submission } = copies.find((task) => task.id === id) ?? expect.fail();
  const starter = readFileSync(submission, 'utf8');
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
  book.write(relative(book.root, submission), readFileSync(join(folder, `${draft}.ts.txt`), 'utf8'));
  const outputs = [];
  for (const args of [[id], ['hint', id], ['hint', id], ['hint', id]]) outputs.push(await grade(...args));
  book.write(relative(book.root, submission), starter);

  const [screen = '', ...hints] = outputs.map(({ out, err }) => out + err);
  for (const hint of hints) expect(hint.split('\n\n')[1]?.split('\n').length, hint).toBeLessThanOrEqual(6);
  const shown = [...screen.matchAll(/^ +>? +(\d+) \|/gm)].map(([, line]) => Number(line));
  const mentioned = [...hints.join(' ').matchAll(/(?:at|check|see)\s+line\s+(\d+)/g)].map(([, line]) => Number(line));
  if (shown.length > 0) expect(shown).toEqual(expect.arrayContaining(mentioned));
  const faulty = bugs[draft]?.flatMap(({ lines }) => lines).filter((line) => shown.includes(line)) ?? [];
  const heading = `Faulty lines on the screen: ${faulty.join(', ') || 'none'}\n`;
  await expect([heading, screen, ...hints].join(`${'─'.repeat(80)}\n`)).toMatchFileSnapshot(
    join(folder, `${draft}.screen.txt`),
  );
});
