import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { selectTasks } from './select.ts';

const ids = ['task-03-commitment', 'task-10-capstone'];
const select = (words: readonly string[], cwd = '/book') => selectTasks(words, ids, { root: '/book', cwd });

test('a task is named by number, short name, slug, folder or path', () => {
  for (const word of [
    '3',
    '03',
    'task-03',
    'task-3',
    'commitment',
    'task-03-commitment',
    'tasks/task-03-commitment/README.md',
  ]) {
    expect(select([word]).ids, word).toEqual(['task-03-commitment']);
  }
  expect(select(['.'], '/book/tasks/task-10-capstone/hidden').ids).toEqual(['task-10-capstone']);
});

test('a path names a task whose folder is a symbolic link, or is reached through one', () => {
  const [root, elsewhere] = [scratchFolder(), scratchFolder()];
  const [target, shortcut] = [join(elsewhere, 'my work'), join(elsewhere, 'shortcut')];
  mkdirSync(join(root, 'tasks/task-10-capstone'), { recursive: true });
  mkdirSync(target);
  symlinkSync(target, join(root, 'tasks/task-03-commitment'), 'junction');
  symlinkSync(root, shortcut, 'junction');
  const selected = (word: string, cwd: string, book = root): readonly string[] =>
    selectTasks([word], ids, { root: book, cwd }).ids;
  expect(selected('.', target)).toEqual(['task-03-commitment']);
  expect(selected('not-written.ts', target)).toEqual(['task-03-commitment']);
  expect(selected('tasks/task-03-commitment', root)).toEqual(['task-03-commitment']);
  expect(selected('shortcut/tasks/task-10-capstone', elsewhere)).toEqual(['task-10-capstone']);
  expect(selected('.', join(root, 'tasks/task-10-capstone'), shortcut)).toEqual(['task-10-capstone']);
  expect(selected('..', target)).toEqual([]);
});

test('returns tasks in workbook order without duplicates', () => {
  expect(select(['10', 'commitment', 'all']).ids).toEqual(ids);
});

test('suggests the nearest name for a typo', () => {
  expect(select(['comitment', '3']).unknown).toEqual(['There is no task `comitment`. Did you mean `commitment`?']);
  expect(select(['.']).unknown[0]).toContain('no task `.`');
  expect(select(['30']).ids).toEqual([]);
  expect(select(['task-03-comitment']).unknown).toEqual([
    'There is no task `task-03-comitment`. Did you mean `task-03-commitment`?',
  ]);
});

test("points to the original when run inside a copy of a task's folder", () => {
  const root = scratchFolder();
  const copy = join(root, 'tasks/task-03-commitment copy');
  mkdirSync(copy, { recursive: true });
  expect(selectTasks(['.'], ids, { root, cwd: copy }).unknown).toEqual([
    expect.stringMatching(
      /is a copy of a task, not the task itself.*tasks\/task-03-commitment: run `npx grade task-03`/,
    ),
  ]);
});

test('selects an elective by name or path, but not with `all`', () => {
  const selected = (cwd: string, ...words: string[]) =>
    selectTasks(words, ['task-01-a', 'leases'], { root: '/book', cwd: `/book/${cwd}` }).ids;
  expect(selected('', 'all')).toEqual(['task-01-a']);
  expect(selected('', 'all', 'leases')).toEqual(['task-01-a', 'leases']);
  expect(selected('tasks/electives/leases', '.')).toEqual(['leases']);
  expect(selected('tasks/task-01-a', 'leases')).toEqual(['leases']);
});
