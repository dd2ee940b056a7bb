import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { refuseOtherWorkbook } from './own-workbook.ts';

test('the grader of one workbook grades nothing for whoever stands in another', () => {
  const outer = scratchFolder();
  const inner = join(outer, 'submissions/ada');
  for (const root of [outer, inner]) {
    mkdirSync(join(root, 'grader/bin'), { recursive: true });
    mkdirSync(join(root, 'tasks/task-01-one'), { recursive: true });
    writeFileSync(join(root, 'grader/bin/grade.js'), '');
  }
  expect(() => refuseOtherWorkbook({ root: outer, cwd: join(inner, 'tasks/task-01-one') })).toThrow(
    `You are in the workbook ${inner}`,
  );
  for (const cwd of [outer, join(outer, 'submissions'), join(outer, 'tasks/task-01-one'), '/'])
    expect(() => refuseOtherWorkbook({ root: outer, cwd })).not.toThrow();
});
