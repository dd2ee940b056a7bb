import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { setCores } from '../../../testing/cores.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { defaultLimits } from '../limits.ts';
import { spawnChild, withSpareChild } from './spawn-child.ts';

// A spare process needs a second core.
setCores(Math.max(2, availableParallelism()));

/** Runs `action` once a spare process is up, and returns that process's id. */
async function withRunningSpare(action: (file: string, pid: number) => Promise<void>) {
  const folder = scratchFolder();
  const [file, pidFile] = [join(folder, 'child.cjs'), join(folder, 'pid')];
  writeFileSync(
    file,
    `require('fs').writeFileSync(${JSON.stringify(pidFile)}, String(process.pid)); process.stdin.resume();`,
  );
  const readPid = () => Number(existsSync(pidFile) && readFileSync(pidFile, 'utf8'));
  return withSpareChild(file, async () => {
    await expect.poll(readPid).toBeGreaterThan(0);
    const pid = readPid();
    await action(file, pid);
    return pid;
  });
}

test('the spare process is used once, and only with its own memory limit', async () => {
  await withRunningSpare(async (file, pid) => {
    const children = [64, defaultLimits.heapMbMax, defaultLimits.heapMbMax].map((mb) => spawnChild(file, mb));
    expect(children.map((child) => child.pid === pid)).toEqual([false, true, false]);
    for (const child of children) child.stdin.end();
    await Promise.all(children.map((child) => once(child, 'close')));
  });
});

test('an unused spare process is stopped', async () => {
  const pid = await withRunningSpare(() => Promise.resolve());
  await expect.poll(() => existsSync(`/proc/${pid}`)).toBe(false);
});

test('graded code that writes to a relative path leaves the workbook alone', async () => {
  const suite = `
    import { writeFileSync } from 'node:fs';
    test('writes', async () => writeFileSync('litter.txt', ''));`;
  const book = fixtureWorkbook([
    { id: 'task-01-one', testNames: ['writes'], suite, submission: 'export const part = 1;' },
  ]);
  expect((await gradeIn(book).spawnGrade('task-01')).code).toBe(0);
  expect(existsSync(join(book.root, 'litter.txt'))).toBe(false);
});
