import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { checkInputs, isCached, openMeasurementCache } from './cache.ts';
import { emptyWorkbook } from '../testing/workbook.ts';
import { gradeIn } from '../cli/testing/grade-in.ts';
import { discover } from '../workbook/discover.ts';

const TIMEOUT_MS = 90 * 60 * 1000;

const root = fileURLToPath(new URL('../..', import.meta.url));
const discovery = await discover(root);
const tasks = [...discovery.tasks, ...discovery.broken].map(({ id }) => id);

/** Tasks whose inputs are unchanged since their last proof on this machine are skipped, except under CI. */
const record = openMeasurementCache(root);

test('in every task, correct designs pass and mutants are killed and diagnosed', { timeout: TIMEOUT_MS }, async () => {
  const pending: { readonly task: string; readonly inputs: string }[] = [];
  for (const task of tasks) {
    const inputs = await checkInputs(root, task);
    const isProven = process.env['CI'] === undefined && isCached(root, task, inputs);
    if (!isProven) pending.push({ task, inputs });
  }
  if (pending.length === 0) return;

  const book = emptyWorkbook();
  const { spawnGrade } = gradeIn(book);
  cpSync(join(root, 'tasks'), join(book.root, 'tasks'), { recursive: true });
  // Replace any learner code with the starters.
  expect((await spawnGrade('dev', 'starters')).code).toBe(0);
  // Without --brief, the check runs every mutant of each mistake and takes four times as long.
  const { code, out } = await spawnGrade('dev', 'check', ...pending.map(({ task }) => task), '--brief');
  expect(out).not.toContain('✗');
  expect(code).toBe(0);
  for (const { task, inputs } of pending) await record(task, inputs, () => Promise.resolve(true));
});
