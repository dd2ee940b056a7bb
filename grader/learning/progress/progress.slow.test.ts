import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import type { RunResult, Task, TestResult } from '../../grading/results/model.ts';
import { progressAfterRun } from './scores.ts';
import { checkProgressFile, setCurrentTask, readProgress, saveProgress } from './progress.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { NODE_TARGET } from '../../base/node-version.js';

function result(task: string, points: number, verdict: TestResult['verdict'] = 'pass'): RunResult {
  const test: TestResult = { name: 'a', suite: 'unit', source: 'Raft §5', points, verdict, runs: 0, events: 0 };
  return { firstSeed: 1, seeds: null, tasks: [{ task, title: 'T', file: 'f', tests: [test], points, maxPoints: 9 }] };
}

test('stores both the best and the latest score', async () => {
  const root = scratchFolder();
  expect(await readProgress(root)).toEqual({});
  for (const points of [3, 7, 2]) expect(await saveProgress(root, [], result('task-01-a', points))).toBeNull();
  expect(await readProgress(root)).toEqual({ 'task-01-a': { best: 7, last: 2 } });
});

test('a task becomes current when it is selected, or earns points while unfinished', async () => {
  const root = scratchFolder();
  const [one, two, three] = ['task-01-a', 'task-02-b', 'task-03-c'].map((id) => fakeTask(id)) as [Task, Task, Task];
  await saveProgress(root, [], result(one.id, 5));
  for (const task of [two, three]) expect(await setCurrentTask(root, task)).toBeNull();
  const named = await readProgress(root);
  expect(named).toEqual({
    'task-01-a': { best: 5, last: 5 },
    'task-02-b': { best: 0, last: 0 },
    'task-03-c': { best: 0, last: 0, here: true },
  });
  const place = (...graded: RunResult[]): string | undefined =>
    Object.entries(
      progressAfterRun(
        [one, two, three],
        named,
        graded.flatMap(({ tasks }) => tasks),
      ),
    ).find(([, { here }]) => here)?.[0];
  expect(place(result(two.id, 1))).toBe(two.id);
  // Scoring zero, grading several tasks or regrading a solved task doesn't change the current task.
  expect(place(result(two.id, 0))).toBe(three.id);
  expect(place(result(one.id, 6), result(two.id, 1))).toBe(three.id);
  const solved = { 'task-01-a': { best: 20, last: 20 }, 'task-02-b': { best: 3, last: 3, here: true } } as const;
  expect(progressAfterRun([one, two], solved, result(one.id, 20).tasks)).toEqual(solved);
});

test('concurrent graders lose no updates', async () => {
  const root = scratchFolder();
  const tasks = Array.from({ length: 12 }, (_, index) => `task-${index}-x`);
  await Promise.all(tasks.map((task) => saveProgress(root, [], result(task, 1))));
  expect(Object.keys(await readProgress(root)).sort()).toEqual([...tasks].sort());
});

test('backs up a damaged file and continues', async () => {
  const root = scratchFolder();
  mkdirSync(join(root, '.grade'));
  writeFileSync(join(root, '.grade/progress.json'), '{"version":1,"tas');
  expect(await readProgress(root)).toEqual({});
  expect(await checkProgressFile(root)).toContain('is damaged');
  expect(await saveProgress(root, [], result('task-01-a', 1))).toBeNull();
  expect(await checkProgressFile(root)).toBeNull();
  expect(readFileSync(join(root, '.grade/progress.json.bak'), 'utf8')).toContain('"tas');
  expect(await readProgress(root)).toEqual({ 'task-01-a': { best: 1, last: 1 } });
});

test("removes a dead grader's lock and temporary file", async () => {
  const root = scratchFolder();
  const lock = join(root, '.grade/progress.json.lock');
  mkdirSync(lock, { recursive: true });
  utimesSync(lock, 1, 1);
  writeFileSync(join(root, '.grade/progress.json.77-1.draft'), '{"vers');
  expect(await saveProgress(root, [], result('task-01-a', 1))).toBeNull();
  expect(readdirSync(join(root, '.grade'))).toEqual(['progress.json']);
});

test('saved progress survives a kill during a write', async () => {
  const place = scratchFolder();
  const entry = `
    import { saveProgress } from './progress.ts';
    const test = { name: 'a', suite: 'unit', source: '', verdict: 'pass', runs: 1, events: 1 };
    void (async () => {
      for (let points = 1; ; points++) {
        await saveProgress(process.argv[2], [], { firstSeed: 1, seeds: null, tasks: [{ task: 'task-01-a', title: '', file: '', tests: [{ ...test, points }], points, maxPoints: points }] });
        process.stdout.write(points + '\\n');
      }
    })();`;
  const outfile = join(place, 'writer.cjs');
  buildSync({
    stdin: { contents: entry, resolveDir: import.meta.dirname, loader: 'ts' },
    outfile,
    bundle: true,
    format: 'cjs',
    platform: 'node',
    target: NODE_TARGET,
  });
  for (let kill = 1; kill <= 8; kill++) {
    const root = join(place, String(kill));
    const writer = spawn(process.execPath, [outfile, root], { stdio: ['ignore', 'pipe', 'inherit'] });
    let saved = 0;
    writer.stdout.on('data', (chunk: Buffer) => {
      saved = Number(chunk.toString().trim().split('\n').at(-1));
      // By now the writer is partway through its next write.
      if (saved >= kill) writer.kill('SIGKILL');
    });
    await once(writer, 'close');
    expect((await readProgress(root))['task-01-a']?.best).toBeGreaterThanOrEqual(saved);
  }
});

test('does not save grader errors or runs without verdicts', async () => {
  const root = scratchFolder();
  expect(await saveProgress(root, [], result('task-01-a', 0, 'grader-error'))).toBeNull();
  expect(await saveProgress(root, [], result('task-01-a', 0, 'not-run'))).toBeNull();
  expect(existsSync(join(root, '.grade'))).toBe(false);
});

test('reports an unwritable folder instead of throwing', async () => {
  const root = scratchFolder();
  // Permissions don't stop root, so also put a file where the folder belongs.
  writeFileSync(join(root, '.grade'), '');
  chmodSync(root, 0o555);
  const { sentence, isDiskFull } = (await saveProgress(root, [], result('task-01-a', 1))) ?? {};
  expect(sentence).toContain('Progress was not saved');
  expect(isDiskFull).toBe(false);
});

test('an interrupted run lowers the latest score only if a test failed', () => {
  const solved = { 'task-01-a': { best: 9, last: 9, sourceHash: 'old' } };
  const after = (verdict: TestResult['verdict']): unknown => {
    const graded = result('task-01-a', 2, verdict).tasks.map((task) => ({
      ...task,
      tests: task.tests.flatMap((one): TestResult[] => [one, { ...one, verdict: 'not-run' }]),
    }));
    return progressAfterRun([], solved, graded, { 'task-01-a': 'new' });
  };
  expect(after('pass')).toEqual(solved);
  expect(after('fail')).toEqual({ 'task-01-a': { best: 9, last: 2, sourceHash: 'new' } });
});
