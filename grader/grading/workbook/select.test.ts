import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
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

test('returns the arguments that match no task', () => {
  expect(select(['comitment', '3', '.', '30'])).toEqual({
    ids: ['task-03-commitment'],
    unknown: ['comitment', '.', '30'],
  });
});

test("in a task's folder, a word is a path only if that file exists", () => {
  const root = scratchFolder();
  const cwd = join(root, 'tasks/task-03-commitment');
  mkdirSync(join(cwd, 'hidden'), { recursive: true });
  expect(selectTasks(['hidden', 'hnit'], ids, { root, cwd })).toEqual({
    ids: ['task-03-commitment'],
    unknown: ['hnit'],
  });
});

test('selects an elective by name or path, but not with `all`', () => {
  const selected = (cwd: string, ...words: string[]) =>
    selectTasks(words, ['task-01-a', 'leases'], { root: '/book', cwd: `/book/${cwd}` }).ids;
  expect(selected('', 'all')).toEqual(['task-01-a']);
  expect(selected('', 'all', 'leases')).toEqual(['task-01-a', 'leases']);
  expect(selected('tasks/electives/leases', '.')).toEqual(['leases']);
  expect(selected('tasks/task-01-a', 'leases')).toEqual(['leases']);
});
