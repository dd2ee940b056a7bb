import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade, start, finish } = gradeIn(book);
for (const [slug, number] of [
  ['one', '41'],
  ['two', '42'],
] as const)
  expect((await grade('dev', 'new', slug, '--number', number)).code).toBe(0);

const file = 'tasks/task-41-one/one.ts';
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
const starter = read(file);

test('changes nothing without a terminal or --yes', async () => {
  book.write(file, 'mine\n');
  rmSync(join(book.root, 'tasks/task-42-two/two.ts'));
  const { code, out, err } = await grade('reset', 'all');
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain('Use --yes');
  expect(read(file)).toBe('mine\n');
  await expect(async () => read('tasks/task-42-two/two.ts')).rejects.toThrow('ENOENT');
});

test("--yes restores every starter and prints the backup's path", async () => {
  const { code, out, err } = await grade('reset', 'all', '--yes');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('.grade/backup/task-41-one/1-one.ts');
  expect(out).toContain('npx grade restore task-41\n');
  expect(out).toContain('tasks/task-42-two/two.ts was missing');
  expect(read('.grade/backup/task-41-one/1-one.ts')).toBe('mine\n');
  expect(read(file)).toBe(starter);
  const again = await grade('reset', '41', '42');
  expect(again.code).toBe(0);
  expect(again.out.match(/nothing to reset/g)).toHaveLength(2);
});

test('prints paths relative to the working directory', async () => {
  book.write(file, 'mine again\n');
  const { out } = await finish(start(['reset', '.', '--yes'], join(book.root, 'tasks/task-41-one')));
  expect(out).toContain('../../.grade/backup/task-41-one/2-one.ts');
});

test('skips a symlink and still resets the other tasks', async () => {
  book.write('elsewhere.ts', 'mine\n');
  rmSync(join(book.root, file));
  symlinkSync(join(book.root, 'elsewhere.ts'), join(book.root, file));
  book.write('tasks/task-42-two/two.ts', 'mine\n');
  const { code, out } = await grade('reset', 'all', '--yes');
  expect(code).toBe(1);
  expect(out).toMatch(/one\.ts was not reset\. It is a symbolic link/);
  expect(read('elsewhere.ts')).toBe('mine\n');
  expect(read('.grade/backup/task-42-two/1-two.ts')).toBe('mine\n');
});

test.each([
  [['reset'], 'No task has been graded yet. Name one task, such as `npx grade reset'],
  [['reset', 'thre'], 'no task `thre`'],
  [['reset', 'one', '--yess'], 'Did you mean `--yes`?'],
] as const)('%j is a usage error', async (args, message) => {
  const { code, err } = await grade(...args);
  expect(code).toBe(2);
  expect(err).toContain(message);
});
