import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { discover } from '../workbook/discover.ts';
import type { RunResult, Task } from '../results/model.ts';
import { openRunner } from './node-runner.ts';
import type { Runner } from './runner.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { fixtureWorkbook } from '../../testing/workbook.ts';

/** The suite writes its process id to this file while it loads, before the submission is imported. */
const pidFile = join(scratchFolder(), 'pid');
const suite = `
  import { writeFileSync } from 'node:fs';
  writeFileSync(${JSON.stringify(pidFile)}, String(process.pid));
  test('part', async () => { await (await submission()).part(); });`;
const right = 'export const part = () => {};';
const wrong = 'export const part = () => { throw new Error("boom"); };';
const book = fixtureWorkbook([
  { id: 'task-01-one', testNames: ['part'], suite, submission: wrong },
  { id: 'task-02-two', testNames: ['part'], suite, submission: 'export const part = () => notWritten();' },
  {
    id: 'task-03-three',
    testNames: ['part', 'other'],
    suite: `${suite}\ntest('other', async () => { await (await submission()).other(); });`,
    submission: wrong,
    exports: ['part', 'other'],
  },
]);
const [one, two, three] = (await discover(book.root)).tasks as [Task, Task, Task];
const pid = (): number => Number(readFileSync(pidFile, 'utf8'));
const save = (text: string, task = 'task-01-one'): void => book.write(`tasks/${task}/part.ts`, text);

const openRunners: Runner[] = [];
afterEach(async () => {
  for (const runner of openRunners.splice(0)) await runner.close();
});
function runnerOf(task: Task): Runner {
  const runner = openRunner({
    root: book.root,
    tasks: [task],
    options: { seeds: null, firstSeed: 1 },
    toolkit: book.toolkit,
  });
  openRunners.push(runner);
  return runner;
}
const verdicts = ({ tasks }: RunResult): readonly string[] =>
  tasks.flatMap(({ tests }) => tests.map(({ verdict }) => verdict));

test('a preloaded process grades the latest saved file and is used only once', async () => {
  save(wrong);
  const runner = runnerOf(one);
  await runner.preload();
  const first = pid();
  save(right);
  expect(verdicts(await runner.grade())).toEqual(['pass']);
  expect(pid()).toBe(first);
  await runner.preload();
  const second = pid();
  expect(second).not.toBe(first);
  save('export const part = (=>');
  expect((await runner.grade()).tasks[0]?.problem?.kind).toBe('syntax');
  save(wrong);
  expect(verdicts(await runner.grade())).toEqual(['learner-error']);
  // The compile error did not use up the preloaded process.
  expect(pid()).toBe(second);
});

test('a warmed-up process grades the latest saved file', async () => {
  const warmUpMarker = join(scratchFolder(), 'practised');
  const suite = `
    import { writeFileSync } from 'node:fs';
    test('part', async () => { await (await submission()).part(); }, async () => writeFileSync(${JSON.stringify(warmUpMarker)}, String(process.pid)));
    test('last', async () => undefined, async () => { throw new Error('Nobody hears of this.'); });`;
  const { root, toolkit } = fixtureWorkbook([
    { id: 'task-01-one', testNames: ['part', 'last'], suite, submission: wrong },
  ]);
  const tasks = (await discover(root)).tasks;
  const runner = openRunner({ root, tasks, options: { seeds: null, firstSeed: 1 }, toolkit });
  openRunners.push(runner);
  await runner.warmUp();
  await expect.poll(() => existsSync(warmUpMarker), { timeout: 20_000 }).toBe(true);
  writeFileSync(join(root, 'tasks/task-01-one/part.ts'), right);
  expect(verdicts(await runner.grade())).toEqual(['pass', 'pass']);
});

test('replaces a preloaded process that has died', async () => {
  save(right);
  const runner = runnerOf(one);
  await runner.preload();
  const first = pid();
  process.kill(first, 'SIGKILL');
  await expect.poll(() => isAlive(first)).toBe(false);
  expect(verdicts(await runner.grade())).toEqual(['pass']);
  expect(pid()).not.toBe(first);
});

test("replaces a preloaded process when a capstone's set of earlier parts changes", async () => {
  save(right);
  const runner = runnerOf({ ...one, own: [two] });
  await runner.preload();
  const first = pid();
  expect((await runner.grade()).tasks[0]?.standIns).toEqual([{ task: two.id }]);
  expect(pid()).toBe(first);
  await runner.preload();
  const second = pid();
  save(right, two.id);
  const result = await runner.grade();
  expect(verdicts(result)).toEqual(['pass']);
  expect(result.tasks[0]?.standIns).toBeUndefined();
  expect(pid()).not.toBe(second);
});

function isAlive(id: number): boolean {
  try {
    process.kill(id, 0);
    return process.platform !== 'linux' || !/^\d+ \(.*\) Z/.test(readFileSync(`/proc/${id}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

test('saving and preloading during a run do not change the code being graded', async () => {
  const saved = join(scratchFolder(), 'saved');
  const dying = `import { existsSync } from 'node:fs'; export const part = () => { while (!existsSync(${JSON.stringify(saved)})); process.kill(process.pid, 'SIGKILL'); };`;
  save(`${dying} export const other = () => {};`, three.id);
  const runner = runnerOf(three);
  let preloading: Promise<void> | undefined;
  const result = await runner.grade({
    onTest: () => {
      preloading ??= (async () => {
        save('export const part = () => {}; export const other = () => { throw new Error("boom"); };', three.id);
        await runner.preload();
        writeFileSync(saved, '');
      })();
    },
  });
  // After the crash, a new process reloaded the original submission.
  expect(verdicts(result)).toEqual(['crashed', 'pass']);
  expect(verdicts(await runner.grade())).toEqual(['pass', 'learner-error']);
});
