import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { importFailingSeeds, readFailingSeeds, saveFailingSeed } from '../progress/fuzz-seeds.ts';
import { readPractice, saveQuizOutcome } from '../progress/practice-store.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { importRecords } from './import-records.ts';

test('merges records once, and never replaces one with a damaged file', async () => {
  const [root, old] = [scratchFolder(), scratchFolder()];
  await saveQuizOutcome(old, { lesson: 'production', card: 'old', isCorrect: false }, new Date(0));
  await saveQuizOutcome(root, { lesson: 'production', card: 'own', isCorrect: false }, new Date(1));
  const puzzles = '{"version":1,"tasks":{"task-01-a":{"split":4}}}';
  writeFileSync(join(root, '.grade/puzzles.json'), puzzles);
  writeFileSync(join(old, '.grade/puzzles.json'), '}{');
  await importRecords(root, old);
  expect(await importRecords(root, old)).toEqual([expect.stringContaining('puzzles.json is damaged')]);
  expect((await readPractice(root))['production']?.answers.map(({ card }) => card)).toEqual(['old', 'own']);
  expect(readFileSync(join(root, '.grade/puzzles.json'), 'utf8')).toBe(puzzles);
});

test("adds the old copy's fuzz seeds once, also those in the long form", async () => {
  const [root, old] = [scratchFolder(), scratchFolder()];
  await saveFailingSeed(root, 'task-01-a', 7);
  mkdirSync(join(old, '.grade'));
  writeFileSync(join(old, '.grade/fuzz.json'), '{"version":1,"tasks":{"task-01-a":[3,10000000007],"task-02-b":[5]}}');
  expect([await importFailingSeeds(root, old), await importFailingSeeds(root, old)]).toEqual([2, 0]);
  expect([await readFailingSeeds(root, 'task-01-a'), await readFailingSeeds(root, 'task-02-b')]).toEqual([[7, 3], [5]]);
});
