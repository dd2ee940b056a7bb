import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { TestLine } from '../harness/suite/outcome.ts';
import type { RunResult } from '../results/model.ts';
import { fakeTask } from '../testing/fake-task.ts';
import { scratchFolder } from '../testing/scratch.ts';
import { openBeside, type Beside } from './beside.ts';

const [one, two] = [fakeTask('task-01-one'), fakeTask('task-02-two')];
const result: RunResult = { firstSeed: 1, seeds: 1, tasks: [] };
const ended = (finding?: string): TestLine => ({
  kind: 'end',
  test: 'a',
  verdict: 'fail',
  runs: 1,
  events: 1,
  failure: { summary: '', ...(finding !== undefined && { finding }) },
});
const passed: TestLine = { kind: 'end', test: 'a', verdict: 'pass', runs: 1, events: 1 };

let open: Beside | undefined;
afterEach(() => open?.close());

/** With a thread that answers with the files that it was told of, unless it breaks. */
function besideWith(breaksAt = 'nothing'): Beside {
  const file = join(scratchFolder(), 'thread.mjs');
  writeFileSync(
    file,
    `import { parentPort } from 'node:worker_threads';
    const told = [];
    parentPort.on('message', ({ failing }) => {
      if (failing?.includes(${JSON.stringify(breaksAt)})) throw new Error('broken');
      if (failing) told.push(failing);
      else parentPort.postMessage({ problem: told.splice(0).join(' ') });
    });`,
  );
  return (open = openBeside(file, '/book'));
}

test('it gets ready for each file that fails, once a run, and for nothing else', async () => {
  const beside = besideWith();
  for (const _ of [1, 2]) {
    const hear = beside.listener();
    for (const [task, line] of [
      [two, passed],
      [one, ended('NOT-WRITTEN')],
      [two, ended()],
      [two, ended()],
    ] as const)
      hear(task, line);
    expect(await beside.diagnose(result)).toEqual({ problem: two.submission });
  }
});

test('where the thread breaks, nobody waits for it, and the next run has another', async () => {
  const beside = besideWith('one');
  beside.listener()(one, ended());
  expect(await beside.diagnose(result)).toBeNull();
  beside.listener()(two, ended());
  expect(await beside.diagnose(result)).toEqual({ problem: two.submission });
});
