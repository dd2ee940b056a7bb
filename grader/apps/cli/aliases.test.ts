import { expect, test } from 'vitest';
import { fakeTask } from '../../testing/fake-task.ts';
import { expandAliases, isGradingAlias } from './aliases.ts';
import { commands } from './command-table.ts';

const workbookOf = (...ids: string[]) => ({ tasks: ids.map((id) => fakeTask(id)), broken: [] });
const expand = async (line: string, workbook = workbookOf('task-01-a')) =>
  (await expandAliases(line.split(' '), { commands, loadTasks: () => Promise.resolve(workbook) })).join(' ');

test.each([
  ['help', '--help'],
  ['help dev check', 'dev check --help'],
  ['help me', '--help'],
  ['version', '--version'],
  ['-v', '--version'],
  ['list', ''],
  ['progress --no-color', '--no-color'],
  ['status 3', '3'],
  ['start 3', 'next 3'],
  ['ask what is a term', 'concepts what is a term'],
  ['status --json', 'next --json'],
  ['hint task 3 --all', 'hint 3 --all'],
])('`%s` means `%s`', async (typed, meant) => {
  expect(await expand(typed)).toBe(meant);
});

test.each(['concepts task 3', 'init task', 'list reset all --yes', 'task-01 --seed 1'])(
  'leaves `%s` alone',
  async (typed) => {
    expect(await expand(typed)).toBe(typed);
  },
);

test('a task wins over the alias of the same name', async () => {
  const workbook = workbookOf('task-21-list', 'status', 'task', 'check');
  for (const typed of ['list', 'status', 'hint task']) expect(await expand(typed, workbook)).toBe(typed);
  expect(['check', 'test'].map((word) => isGradingAlias(word, workbook))).toEqual([false, true]);
});

test('`help` works if the tasks are unreadable', async () => {
  expect(await expandAliases(['help'], { commands, loadTasks: () => Promise.reject(new Error('EACCES')) })).toEqual([
    '--help',
  ]);
});
