import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fixtureWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

const book = fixtureWorkbook([
  {
    id: 'task-01-one',
    testNames: ['part'],
    suite: "test('part', () => {});",
    submission: 'export const part = () => {};',
  },
]);
for (const folder of ['templates', 'grader/apps/web'])
  await fs.cp(new URL(`../../../${folder}`, import.meta.url), join(book.root, folder), { recursive: true });
const { grade } = gradeIn(book);

test.each([
  ['task-01', 1],
  ['task-01 --html', 1],
  ['next task-01', 1],
  ['report', 1],
  ['--help', 0],
])('grade %s reads task.json %i time(s)', async (command, reads) => {
  const readFile = vi.spyOn(fs, 'readFile');
  syncBuiltinESMExports();
  onTestFinished(() => {
    readFile.mockRestore();
    syncBuiltinESMExports();
  });
  expect(await grade(...command.split(' '))).toMatchObject({ code: 0, err: '' });
  const manifest = join(book.root, 'tasks/task-01-one/task.json');
  expect(readFile.mock.calls.filter(([path]) => path === manifest)).toHaveLength(reads);
});
