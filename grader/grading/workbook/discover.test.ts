import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from './discover.ts';
import { ignoredFiles } from '../runner/parent/ignored-files.ts';
import { scratchFolder } from '../../testing/scratch.ts';

test("reports copies of a task's folder as ignored instead of as tasks", async () => {
  const root = scratchFolder();
  const manifest = {
    title: 'One',
    subtrack: 'x',
    difficulty: 'advanced',
    concepts: [],
    needs: [],
    file: 'one.ts',
    part: 'one',
    exports: [],
    tests: [{ name: 'a', suite: 'unit', points: 1, source: 'Raft' }],
  };
  mkdirSync(join(root, 'tasks/task-01-one'), { recursive: true });
  mkdirSync(join(root, 'solutions/task-01-one'), { recursive: true });
  writeFileSync(join(root, 'tasks/task-01-one/task.json'), JSON.stringify(manifest));
  writeFileSync(join(root, 'solutions/task-01-one/one.ts'), '');
  writeFileSync(join(root, 'tasks/task-01-one/one.ts'), '');
  const copies = ['Kopie von task-01-one', 'task-01-one - Copy (2)', 'task-01-one copy', 'task-01'];
  for (const copy of copies) cpSync(join(root, 'tasks/task-01-one'), join(root, 'tasks', copy), { recursive: true });
  // A folder without the task's file is not reported.
  mkdirSync(join(root, 'tasks/task-01-notes'));
  const [task, ...others] = (await discover(root)).tasks;
  expect([task?.id, others]).toEqual(['task-01-one', []]);
  expect(task && ignoredFiles(task, false)).toEqual(copies.map((copy) => `tasks/${copy}/one.ts`));
});
