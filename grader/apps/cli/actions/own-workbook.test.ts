import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { rejectOtherWorkbook } from './own-workbook.ts';

test('refuses to run when the working directory is in another workbook', () => {
  const outer = scratchFolder();
  const inner = join(outer, 'submissions/ada');
  for (const root of [outer, inner]) {
    mkdirSync(join(root, 'grader/bin'), { recursive: true });
    mkdirSync(join(root, 'tasks/task-01-one'), { recursive: true });
    writeFileSync(join(root, 'grader/bin/grade.js'), '');
  }
  expect(() => rejectOtherWorkbook({ root: outer, cwd: join(inner, 'tasks/task-01-one') })).toThrow(
    `You are in the workbook ${inner}`,
  );
  for (const cwd of [outer, join(outer, 'submissions'), join(outer, 'tasks/task-01-one'), '/'])
    expect(() => rejectOtherWorkbook({ root: outer, cwd })).not.toThrow();
});
