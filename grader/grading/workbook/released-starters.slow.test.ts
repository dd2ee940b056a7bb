import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import type { RunResult } from '../results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { earlierStartersOf, firstStarterOf } from '../../testing/released-starters.ts';
import { emptyWorkbook, type FixtureWorkbook } from '../../testing/workbook.ts';

const TASK = 'task-03-commitment';
const FILE = `tasks/${TASK}/commitment.ts`;
const released = firstStarterOf(TASK);

function workbookWith(text?: string): FixtureWorkbook {
  const book = emptyWorkbook();
  copyTask(book, TASK, /^finds the highest index/);
  if (text !== undefined) book.write(FILE, text);
  return book;
}

const read = ({ root }: FixtureWorkbook): string => readFileSync(join(root, FILE), 'utf8');
const current = read(workbookWith());

test.each([...new Set([...earlierStartersOf(TASK), current])])(
  'grades a file that was begun from starter %#',
  async (text) => {
    const body = `const stored = [view.lastDurableSelf, ...Object.values(view.matchIndex)].sort((a, b) => b - a);
  return stored[Math.floor(stored.length / 2)];`;
    const book = workbookWith(text.replace("return notWritten('quorumMatch');", body));
    const { tasks } = JSON.parse((await gradeIn(book).grade(TASK, '--json')).out) as RunResult;
    expect(tasks[0]?.tests.map(({ verdict }) => verdict)).toEqual(['pass']);
  },
);

test('reset replaces a released starter without asking', async () => {
  const book = workbookWith(released);
  expect((await gradeIn(book).grade('reset', TASK)).code).toBe(0);
  expect(read(book)).toBe(current);
});

test.each([
  ['skips a released starter', released, current, current],
  ['replaces a released starter without --yes', 'mine\n', released, 'mine\n'],
  ['takes a released starter with a comment added', `${released}// Notes.\n`, current, `${released}// Notes.\n`],
])('import %s', async (_, old, here, expected) => {
  const book = workbookWith(here);
  expect((await gradeIn(book).grade('import', workbookWith(old).root)).code).toBe(0);
  expect(read(book)).toBe(expected);
});
