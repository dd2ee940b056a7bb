import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { classDrafts } from './drafts.ts';
import { taskOf } from './inputs.ts';

const repository = join(import.meta.dirname, '../../..');
const task = taskOf(await discover(repository), 'task-03');

test("a class's files differ in their code, and depend only on the seed", async () => {
  const drafts = await classDrafts({ repository, seed: 1 }, task, 30);
  const minified = drafts.map((draft) => transformSync(draft, { loader: 'ts', minify: true }).code);
  expect(new Set(minified).size).toBe(30);
  expect(await classDrafts({ repository, seed: 1 }, task, 5)).toEqual(drafts.slice(0, 5));
  expect(await classDrafts({ repository, seed: 2 }, task, 5)).not.toEqual(drafts.slice(0, 5));
});
