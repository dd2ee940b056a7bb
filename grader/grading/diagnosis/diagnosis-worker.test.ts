import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { TestLine } from '../../harness/suite/outcome.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { RunResult } from '../results/model.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { createDiagnosisWorker, type DiagnosisWorker } from './diagnosis-worker.ts';

const [one, two] = [fakeTask('task-01-one'), fakeTask('task-02-two')];
const result: RunResult = { firstSeed: 1, seeds: 1, tasks: [] };
const failedLine = (finding?: string): TestLine => ({
  kind: 'end',
  test: 'a',
  verdict: 'fail',
  runs: 1,
  events: 1,
  failure: fakeFailure({ summary: '', ...(finding !== undefined && { finding }) }),
});
const passed: TestLine = { kind: 'end', test: 'a', verdict: 'pass', runs: 1, events: 1 };

let activeWorker: DiagnosisWorker | undefined;
afterEach(() => activeWorker?.close());

/** Uses a stub thread that replies with the failing files it received, and throws on a path containing `crashOn`. */
function createStubWorker(crashOn = 'nothing'): DiagnosisWorker {
  const file = join(scratchFolder(), 'thread.mjs');
  writeFileSync(
    file,
    `import { parentPort } from 'node:worker_threads';
    const told = [];
    parentPort.on('message', ({ failing }) => {
      if (failing?.includes(${JSON.stringify(crashOn)})) throw new Error('broken');
      if (failing) told.push(failing);
      else parentPort.postMessage({ problem: told.splice(0).join(' ') });
    });`,
  );
  return (activeWorker = createDiagnosisWorker(file, '/book'));
}

test('sends each failing file to the thread once per run, ignoring passed and unwritten tests', async () => {
  const worker = createStubWorker();
  for (const _ of [1, 2]) {
    const onTestLine = worker.listener([one, two]);
    for (const [task, line] of [
      [two, passed],
      [one, failedLine('NOT-WRITTEN')],
      [two, failedLine()],
      [two, failedLine()],
    ] as const)
      onTestLine(task, line);
    expect(await worker.diagnose(result)).toEqual({ problem: two.submission });
  }
});

test('sends a file with stubs only if some of its code has run', async () => {
  const worker = createStubWorker();
  const onTestLine = worker.listener([one, two]);
  for (const task of [one, two]) onTestLine(task, failedLine('NOT-WRITTEN'));
  onTestLine(two, { kind: 'ended', test: 'another', verdict: 'pass' });
  expect(await worker.diagnose(result)).toEqual({ problem: two.submission });
});

test('returns null if the thread crashes, and starts a new thread for the next run', async () => {
  const worker = createStubWorker('one');
  worker.listener([one, two])(one, failedLine());
  expect(await worker.diagnose(result)).toBeNull();
  worker.listener([one, two])(two, failedLine());
  expect(await worker.diagnose(result)).toEqual({ problem: two.submission });
});
