import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shownLevel, withNextLevel, type HintRecord } from './hint-level.ts';
import { advanceHintLevel } from './hint-store.ts';
import { scratchFolder } from '../../testing/scratch.ts';

const advanceFor = async (root: string, task: string, ...mistakes: string[]): Promise<number[]> => {
  const levels: number[] = [];
  for (const mistake of mistakes) levels.push((await advanceHintLevel(root, task, mistake)).step);
  return levels;
};

test('each call advances one level, stopping one past the last hint', async () => {
  const root = scratchFolder();
  expect(await advanceFor(root, 'task-01-a', 'X', 'X', 'X', 'X', 'X')).toEqual([1, 2, 3, 4, 4]);
});

test('a new mistake starts at level 1, an earlier one continues, and each task has its own levels', async () => {
  const root = scratchFolder();
  expect(await advanceFor(root, 'task-01-a', 'X', 'X', 'Y', 'Z', 'X', 'Y')).toEqual([1, 2, 1, 1, 3, 2]);
  expect(await advanceFor(root, 'task-02-b', 'X')).toEqual([1]);
  expect(await advanceFor(root, 'task-01-a', 'Z')).toEqual([2]);
});

test('a level of release 1.4.0 outlasts another mistake, and goes to the first sequence for its own', async () => {
  const root = scratchFolder();
  const tasks = { 'task-01-a': { mistake: JSON.stringify(['X', 'an old test name']), step: 2 } };
  mkdirSync(join(root, '.grade'));
  writeFileSync(join(root, '.grade/hints.json'), JSON.stringify({ version: 1, tasks }));
  expect(await advanceFor(root, 'task-01-a', 'Y [1]', 'X [1]', 'X [2]')).toEqual([1, 3, 1]);
});

test('forgets the level that is unused for longest, after fifty other failures', () => {
  const others = Array.from({ length: 50 }, (_, i) => `other-${i}`);
  const record = ['X', 'Y', 'X', ...others].reduce<HintRecord | undefined>(withNextLevel, undefined);
  expect([shownLevel(record, 'X'), shownLevel(record, 'Y')]).toEqual([2, 0]);
});

test('two concurrent calls advance two levels', async () => {
  const root = scratchFolder();
  const results = await Promise.all([
    advanceHintLevel(root, 'task-01-a', 'X'),
    advanceHintLevel(root, 'task-01-a', 'X'),
  ]);
  expect(results.map(({ step }) => step).sort()).toEqual([1, 2]);
});

test('backs up a damaged file without overwriting earlier backups', async () => {
  const root = scratchFolder();
  const file = join(root, '.grade/hints.json');
  mkdirSync(join(root, '.grade'));
  const damaged = ['{"ver', '[]', '{"version":1,"tasks":{"task-01-a":{"mistake":"X","step":"2"}}}'];
  for (const text of damaged) {
    writeFileSync(file, text);
    expect(await advanceHintLevel(root, 'task-01-a', 'X')).toEqual({ step: 1, saveWarning: null });
  }
  expect(['.bak', '.bak2', '.bak3'].map((end) => readFileSync(`${file}${end}`, 'utf8'))).toEqual(damaged);
});

test("still returns a level if it can't be saved", async () => {
  const root = scratchFolder();
  writeFileSync(join(root, '.grade'), '');
  expect(await advanceHintLevel(root, 'task-01-a', 'X')).toEqual({
    step: 1,
    saveWarning: expect.stringContaining("can't be written") as string,
  });
});
