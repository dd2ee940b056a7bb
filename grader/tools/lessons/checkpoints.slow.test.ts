import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import { loadCheckpoints } from '../../teaching/authoring/checkpoints/load-checkpoints.ts';
import { diskEnvironment, findTypeErrors } from '../../grading/diagnosis/syntax/type-errors.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { releasedTasks } from './released-tasks.ts';
import { gradeCode } from '../../testing/grade-code.ts';

const book = emptyWorkbook();
const environment = diskEnvironment();
const tasks = releasedTasks.filter(({ manifest }) => manifest.checkpoints).map((task) => [task.id, task] as const);

test.for(tasks)('%s: every checkpoint is formatted, and has no type error', async ([id, task]) => {
  copyTask(book, id);
  const sources = (await loadCheckpoints(book.root, task))?.sources ?? [];
  expect(sources).toHaveLength((task.manifest.steps?.length ?? 0) + 1);
  for (const [i, source] of sources.slice(1, -1).entries()) {
    const file = `${taskFolder(id)}/checkpoint-${i + 1}.ts`;
    book.write(file, source);
    const formatted = await format(file, source, { printWidth: 120, singleQuote: true, quoteProps: 'preserve' });
    expect.soft(source, file).toBe(formatted.code);
    expect.soft(findTypeErrors(join(book.root, file), environment), file).toEqual([]);
  }
});

test("task 9's step 2 accepts a finished file that copies its snapshot only in compact", async () => {
  const source = readFileSync(join(book.root, 'solutions/task-09-snapshots/snapshots.ts'), 'utf8')
    .replace('data: structuredClone(', 'data: (')
    .replace('takeSnapshot(state, ctx), ctx', 'structuredClone(takeSnapshot(state, ctx)), ctx');
  expect(source).toContain('data: ({');
  expect((await gradeCode('task-09-snapshots', source)).failure).toBeUndefined();
});
