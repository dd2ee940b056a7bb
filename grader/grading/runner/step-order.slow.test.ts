import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import type { TaskResult, TestResult } from '../results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../workbook/discover.ts';
import { run } from './node-runner.ts';

/** Grades task 3 with a majority that is one too small, a mistake of step 1 that breaks the later steps too. */
async function gradeFaultyQuorum(options: Partial<SuiteOptions>) {
  const book = emptyWorkbook();
  const { root, toolkit } = book;
  copyTask(book, 'task-03-commitment');
  const file = 'task-03-commitment/commitment.ts';
  book.write(`tasks/${file}`, readFileSync(join(root, 'solutions', file), 'utf8').replace('/ 2) + 1', '/ 2)'));
  const { tasks } = await discover(root);
  const steps: (number | undefined)[] = [];
  const partials: TaskResult[] = [];
  const graded = await run({
    root,
    toolkit,
    tasks,
    options: { seeds: 1, firstSeed: 1, ...options },
    wanted: (name) => tasks[0]?.manifest.tests.find((one) => one.name === name)?.suite !== 'exhaustive',
    onTest: ({ manifest }, line) => {
      if (line.kind === 'start') steps.push(manifest.tests.find(({ name }) => name === line.test)?.step);
    },
    onCounterexample: (partial) => partials.push(...partial.tasks),
  });
  return { steps, partials, result: graded.tasks[0] as TaskResult };
}

const laterTests = ({ tests }: TaskResult) => tests.filter(({ step }) => step !== 1);
const isExplained = ({ failure }: TestResult) => failure?.cause !== undefined || failure?.shrunkFrom !== undefined;
const verdicts = ({ tests }: TaskResult) => tests.map(({ verdict }) => verdict);

test('explains the first open step before later steps run, which then only supply their verdicts', async () => {
  const [brief, full] = await Promise.all([gradeFaultyQuorum({ explainsOneStep: true }), gradeFaultyQuorum({})]);
  expect(brief.steps.join('')).toMatch(/^1+2+3+$/);

  expect(brief.partials).toHaveLength(1);
  const partial = brief.partials[0] as TaskResult;
  expect(laterTests(partial).filter(({ verdict }) => verdict !== 'not-run')).toEqual([]);
  expect(counterexampleOf(partial)?.failure.path).toBeDefined();
  expect(counterexampleOf(partial)).toEqual(counterexampleOf(brief.result));

  expect(verdicts(brief.result)).toEqual(verdicts(full.result));
  expect([brief, full].map(({ result }) => laterTests(result).some(isExplained))).toEqual([false, true]);
});
