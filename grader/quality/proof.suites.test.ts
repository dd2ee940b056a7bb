import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { cacheIn, provenBy } from './cache.ts';
import { emptyWorkbook } from '../testing/workbook.ts';
import { gradeIn } from '../cli/testing/grade-in.ts';

const TIMEOUT_MS = 40 * 60 * 1000;

const root = fileURLToPath(new URL('../..', import.meta.url));
const tasks = readdirSync(join(root, 'tasks')).filter((name) => name.startsWith('task-'));

const isTrue = () => Promise.resolve(true);
/** Tasks whose inputs are unchanged since their last proof on this machine are skipped, except under CI. */
const proven = cacheIn(root, { onlyKnown: false });
const known = cacheIn(root, { onlyKnown: true });

test(
  'every suite of the workbook is proven: correct designs pass, every mistake fails and is named',
  { timeout: TIMEOUT_MS },
  async () => {
    const open: { readonly task: string; readonly inputs: string }[] = [];
    for (const task of tasks) {
      const inputs = await provenBy(root, task);
      const isProven = process.env['CI'] === undefined && (await known(task, inputs, isTrue));
      if (!isProven) open.push({ task, inputs });
    }
    if (open.length === 0) return;

    const book = emptyWorkbook();
    const { spawnGrade } = gradeIn(book);
    cpSync(join(root, 'tasks'), join(book.root, 'tasks'), { recursive: true });
    // What a learner has written is not what is tested here.
    expect((await spawnGrade('dev', 'starters', 'all')).code).toBe(0);
    // `grade dev check` plants each mistake in all ways that somebody thought of, and takes four times as long.
    const { code, out } = await spawnGrade('dev', 'check', ...open.map(({ task }) => task), '--brief');
    expect(out).not.toContain('✗');
    expect(code).toBe(0);
    for (const { task, inputs } of open) await proven(task, inputs, isTrue);
  },
);
