import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook, type FixtureWorkbook } from '../../testing/workbook.ts';
import { ARCHIVE_PATH, packArchive } from './archive.ts';

const TASK = 'tasks/task-03-commitment';
const PROGRESS = '{"version":1,"tasks":{"task-03-commitment":{"best":20,"last":20}}}';

function createWorkbook(): FixtureWorkbook {
  const book = emptyWorkbook();
  for (const id of ['task-01-log-replication', 'task-03-commitment']) copyTask(book, id);
  unlinkSync(join(book.root, 'templates'));
  cpSync(join(import.meta.dirname, '../../../templates'), join(book.root, 'templates'), { recursive: true });
  book.write('.grade/progress.json', PROGRESS);
  return book;
}

async function expectRefusal(book: FixtureWorkbook, path: string, commands: readonly string[]): Promise<void> {
  rmSync(join(book.root, path), { recursive: true });
  const { grade } = gradeIn(book);
  const err = `${path} is missing from ${book.root}: copy only that from a fresh copy of this workbook.\n`;
  for (const command of commands)
    expect(await grade(...command.split(' ')), command).toEqual({ code: 3, out: '', err });
  expect((await grade('--help')).code).toBe(0);
  expect(readFileSync(join(book.root, '.grade/progress.json'), 'utf8')).toBe(PROGRESS);
}

test.each(['solutions', 'tasks', 'templates', 'solutions/task-01-log-replication', `${TASK}/hidden`])(
  'without %s, every command says so in one sentence',
  (path) => expectRefusal(createWorkbook(), path, ['3', 'all', 'status', 'next', 'report', 'watch 3', 'reset 3 --yes']),
);

test('a task without its folder is missing, not unknown', () => expectRefusal(createWorkbook(), TASK, ['3', 'hint 3']));

test("a course's own task without a reference stops no other command", async () => {
  const book = createWorkbook();
  const { grade } = gradeIn(book);
  await grade('dev', 'new', 'one', '--number', '41');
  rmSync(join(book.root, 'solutions/task-41-one'), { recursive: true });
  expect(await grade('next')).toMatchObject({ code: 0, err: '' });
});

test.each([ARCHIVE_PATH, TASK])('a hand-out needs %s', (path) => {
  const book = createWorkbook();
  unlinkSync(join(book.root, 'grader'));
  mkdirSync(join(book.root, 'grader/bin'), { recursive: true });
  const archive = packArchive({ code: {}, open: [], starters: { [`${TASK}/commitment.ts`]: '' } });
  writeFileSync(join(book.root, ARCHIVE_PATH), archive);
  return expectRefusal(book, path, ['3', 'next']);
});

test("in a clone, the remedy restores the folder and leaves the learner's work", async () => {
  const book = createWorkbook();
  const git = (...args: string[]): Buffer => execFileSync('git', args, { cwd: book.root });
  git('init', '--quiet');
  git('add', 'tasks');
  book.write(`${TASK}/commitment.ts`, 'mine\n');
  rmSync(join(book.root, TASK, 'hidden'), { recursive: true });
  const { grade } = gradeIn(book);
  const [, remedy = ''] = /`git (.*)`/.exec((await grade()).err) ?? [];
  git(...remedy.split(' '));
  expect((await grade()).code).toBe(0);
  expect(readFileSync(join(book.root, TASK, 'commitment.ts'), 'utf8')).toBe('mine\n');
});
