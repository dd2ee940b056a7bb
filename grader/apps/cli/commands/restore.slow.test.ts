import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { copyTask } from '../../../testing/copy-task.ts';
import { firstStarterOf } from '../../../testing/released-starters.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, 'task-03-commitment', /highest index stored on a majority/);
expect((await grade('dev', 'new', 'one', '--number', '41')).code).toBe(0);

const [shipped, own] = ['tasks/task-03-commitment/commitment.ts', 'tasks/task-41-one/one.ts'] as const;
const read = (path: string): Buffer => readFileSync(join(book.root, path));
const write = (path: string, contents: string | Buffer): void => writeFileSync(join(book.root, path), contents);
const starters = { [shipped]: read(shipped), [own]: read(own) };
const work = Buffer.from(
  `\uFEFF${read('solutions/task-03-commitment/commitment.ts').toString()}// Größe\r\n`,
  'utf16le',
);
const OFFER = 'To get it back: npx grade restore task-03\n';

beforeEach(() => {
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
  write(own, starters[own]);
  write(shipped, work);
});

test("offers graded work wherever the learner looks, once an older release's starter has replaced it", async () => {
  expect(await grade('3')).toMatchObject({ code: 0, err: '' });
  write(shipped, firstStarterOf('task-03-commitment'));
  for (const command of [[], ['next'], ['next', '--json'], ['3'], ['41'], ['all', '--json']])
    expect((await grade(...command)).err, command.join(' ')).toContain(OFFER);
  expect((await grade('restore', 'task-03')).code).toBe(0);
  expect(read(shipped)).toEqual(work);
  expect((await grade()).err).toBe('');
});

test("one command restores every lost file, also of a course's own task", async () => {
  write(own, 'mine\n');
  await grade('all');
  rmSync(join(book.root, shipped));
  write(own, starters[own]);
  expect((await grade('all')).err).toMatch(/task-03 and task-41[^]*: npx grade restore\n$/);
  expect((await grade('restore')).code).toBe(0);
  expect([read(shipped), read(own).toString()]).toEqual([work, 'mine\n']);
});

test('a reset is no loss, and can be undone', async () => {
  await grade('reset', '3', '--yes');
  expect((await grade()).err).toBe('');
  expect((await grade('restore')).out).toContain('No lost code');
  await grade('restore', '3');
  expect(read(shipped)).toEqual(work);
  write(shipped, starters[shipped]);
  expect((await grade()).err).toContain(OFFER);
  await grade('reset', '3');
  expect((await grade()).err).toBe('');
});

test('replaces new work only with a chosen backup, and keeps that work', async () => {
  book.write('.grade/backup/task-03-commitment/1-commitment.ts', 'from an earlier release\n');
  const refused = await grade('restore', '3');
  expect(refused.code).toBe(1);
  expect(refused.out).toMatch(/^ +1 +replaced +\.grade\/backup\/task-03-commitment\/1-commitment\.ts$/m);
  await grade('restore', 'all');
  expect((await grade('restore', '3', '--backup', '9')).code).toBe(2);
  expect(read(shipped)).toEqual(work);
  expect((await grade('restore', '3', '--backup', '1')).code).toBe(0);
  expect(read(shipped).toString()).toBe('from an earlier release\n');
  await grade('restore', '3', '--backup', '2');
  expect(read(shipped)).toEqual(work);
});

test.each([['--reference'], ['--isolated --unsafe']])('a grading with %s keeps nothing', async (options) => {
  expect((await grade('3', ...options.split(' '))).code).toBe(0);
  expect(existsSync(join(book.root, '.grade/backup'))).toBe(false);
});

test("names a task's deleted folder instead of finding no lost code", async () => {
  await grade('3');
  const [folder, moved] = [join(book.root, 'tasks/task-03-commitment'), join(book.root, 'moved')];
  renameSync(folder, moved);
  onTestFinished(() => renameSync(moved, folder));
  const { code, err } = await grade('restore');
  expect([code, err]).toEqual([3, expect.stringContaining('tasks/task-03-commitment is missing')]);
});
