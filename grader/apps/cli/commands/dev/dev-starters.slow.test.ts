import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copyTask } from '../../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

test('backs up the code that a starter replaces, and says where', async () => {
  const book = emptyWorkbook();
  const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
  const file = 'tasks/task-03-commitment/commitment.ts';
  copyTask(book, 'task-03-commitment');
  const starter = read(file);
  book.write(file, '// My solution\n');
  const { code, out } = await gradeIn(book).grade('dev', 'starters', '3');
  expect(code).toBe(0);
  expect(read(file)).toBe(starter);
  expect(read(/\.grade\S+/.exec(out)?.[0] ?? '')).toBe('// My solution\n');
});
