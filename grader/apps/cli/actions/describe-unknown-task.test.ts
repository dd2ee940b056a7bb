import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { commands } from '../command-table.ts';
import { describeUnknownTasks } from './describe-unknown-task.ts';

const root = scratchFolder();
const tasks = [
  fakeTask('task-03-commitment', { title: 'Commitment', track: 'Raft' }),
  fakeTask('task-11-paxos-prepare', { title: 'Prepare and promise' }),
  fakeTask('task-14-slots', { title: 'Multi-Paxos' }),
  fakeTask('whole-raft', { title: 'A whole server' }),
];
const describe = (word: string, cwd = root) =>
  describeUnknownTasks({ root, cwd, commands }, { selectors: [word], unknown: [word] }, tasks);

test('lists the tasks that have the word in their name, title or track', () => {
  expect(describe('Paxos').split('\n')).toEqual([
    'There is no task `Paxos`. Did you mean one of these?',
    '  task-11  Prepare and promise',
    '  task-14  Multi-Paxos',
  ]);
  expect(describe('raft')).toMatch(/\n {2}task-03 {5}Commitment\n {2}whole-raft {2}A whole server$/);
  expect(describe('commit')).toBe('There is no task `commit`. Did you mean this one?\n  task-03  Commitment');
});

test.each([
  ['comitment', 'commitment'],
  ['task-03-comitment', 'task-03-commitment'],
  ['hnit', 'hint'],
  ['hlep', 'help'],
  ['sol', 'solution'],
])('suggests a close name for `%s`', (word, name) => {
  expect(describe(word)).toBe(`There is no task \`${word}\`. Did you mean \`${name}\`?`);
});

test.each(['task-21', '30', 'done', 'submit', 'rep', 'x', '.'])('suggests no name for `%s`', (word) => {
  expect(describe(word)).toBe(
    `There is no task \`${word}\`. Run \`npx grade\` to list the tasks, or \`npx grade --help\` for the commands.`,
  );
});

test('says that a command comes before the tasks', () => {
  expect(describe('hint')).toBe('`hint` is a command, so it must come first, as in `npx grade hint`.');
});

test("points to the original when run inside a copy of a task's folder", () => {
  const copy = join(root, 'tasks/task-03-commitment copy');
  mkdirSync(copy, { recursive: true });
  expect(describe('.', copy)).toMatch(
    /is a copy of a task, not the task itself.*tasks\/task-03-commitment: run `npx grade task-03`/,
  );
});

test('sends a question to the look-up, as a whole', () => {
  const selectors = ['why', 'is', "S1's", 'index', '3'];
  expect(
    describeUnknownTasks({ root, cwd: root, commands }, { selectors, unknown: selectors.slice(0, -1) }, tasks),
  ).toBe(`That names no task. To ask the workbook: npx grade concepts 'why is S1'\\''s index 3'`);
});

test('says where the lessons are', () => {
  expect(describe('lesson')).toMatch(/README\.md.*: npx grade report --open$/);
});
