import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { TestResult } from '../../results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook, fixtureWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../workbook/discover.ts';
import { run } from '../run-once.ts';

const options = { seeds: 1, firstSeed: 1 };
const failed = (name: string): TestResult => ({
  name,
  suite: 'unit',
  source: '',
  points: 1,
  verdict: 'fail',
  runs: 1,
  events: 0,
});

/** The test `second` does `whenAlone` if it runs without `first`, which waits until `gate` exists. */
async function orderDependentTask(gate: string, whenAlone: string) {
  const suite = `
    import { existsSync, writeFileSync } from 'node:fs';
    const gate = ${JSON.stringify(gate)};
    let isAlone = true;
    test('first', async () => { isAlone = false; while (!existsSync(gate)); });
    test('second', async () => { if (isAlone) { ${whenAlone} } });`;
  const { root, toolkit } = fixtureWorkbook([
    { id: 'task-01-one', testNames: ['first', 'second'], suite, submission: 'export const part = 1;' },
  ]);
  return { root, toolkit, options, tasks: (await discover(root)).tasks, lastResults: () => [failed('second')] };
}

test('previews the last failure before earlier tests end, and leaves that verdict out of the result', async () => {
  const gate = join(scratchFolder(), 'gate');
  const previewed: unknown[] = [];
  const { tasks } = await run({
    ...(await orderDependentTask(gate, 'throw new Error();')),
    onPreview: (_, line) => {
      previewed.push(line);
      writeFileSync(gate, '');
    },
  });
  expect(previewed).toMatchObject([{ test: 'second', verdict: 'learner-error' }]);
  expect(tasks[0]?.points).toBe(2);
});

test('ends a hanging preview with the run', async () => {
  const gate = join(scratchFolder(), 'gate');
  const request = await orderDependentTask(
    gate,
    'writeFileSync(gate + 1, String(process.pid)); writeFileSync(gate, ""); for (;;);',
  );
  const { tasks } = await run({ ...request, limits: { heartbeatTimeoutMs: 10_000_000 } });
  expect(tasks[0]?.points).toBe(2);
  expect(() => process.kill(Number(readFileSync(`${gate}1`, 'utf8')), 0)).toThrow('ESRCH');
});

test('finds the same causes and lines whichever test failed last time', async () => {
  const book = emptyWorkbook();
  const { root, toolkit } = book;
  copyTask(book, 'task-02-log-matching');
  const file = 'task-02-log-matching/log-matching.ts';
  book.write(
    `tasks/${file}`,
    readFileSync(join(root, 'solutions', file), 'utf8').replaceAll('success: true', 'success: false'),
  );
  const { tasks } = await discover(root);
  const wanted = (name: string): boolean => tasks[0]?.manifest.tests.find((one) => one.name === name)?.suite === 'unit';
  const request = { root, toolkit, tasks, options, wanted };
  const plain = await run(request);
  const failures = plain.tasks.flatMap(({ tests }) => tests.filter(({ failure }) => failure));
  expect(failures.length).toBeGreaterThan(1);
  expect(failures.some(({ failure }) => failure?.frame)).toBe(true);
  expect(await run({ ...request, lastResults: () => failures.slice(-1) })).toEqual(plain);
});
