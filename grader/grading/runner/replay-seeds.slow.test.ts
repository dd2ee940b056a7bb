import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import type { RunResult } from '../results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';

const task = 'task-07-apply-channel';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, task, /crashes and partitions/);
const manifest = JSON.parse(readFileSync(join(book.root, 'tasks', task, 'task.json'), 'utf8')) as {
  tests: { name: string }[];
};
book.write(
  `tasks/${task}/hidden/fuzz.ts`,
  `import { put, simulate } from '#harness/suite';
   const scenario = {
     name: 'pauses',
     servers: 3,
     faults: { kinds: ['pause'], episodes: 6, forMs: 3000 },
     workload: { everyMs: 60, command: (count) => put('key ' + count) },
   };
   export const targets = [{ weight: 1, check: () => simulate({ scenario, checkers: ['SMS'], seeds: 1 }) }];`,
);
book.write(
  `tasks/${task}/hidden/cluster.test.ts`,
  `import { test } from '#harness/suite';
   import { targets } from './fuzz.ts';
   test(${JSON.stringify(manifest.tests[0]?.name)}, targets[0].check);`,
);

beforeEach(() => rmSync(join(book.root, '.grade'), { recursive: true, force: true }));

/** Writes a solution that restarts a timer on each commit, and throws if an overdue one then fires, or if it doesn't. */
function writeSolution(throwsIf: 'fired' | 'dropped'): void {
  const reference = readFileSync(join(import.meta.dirname, '../../../solutions', task, 'apply-channel.ts'), 'utf8');
  book.write(
    `tasks/${task}/apply-channel.ts`,
    `${reference.replace('export function onCommitAdvanced', 'function drain')}
     function observe(event) {
       if (event === '${throwsIf}') throw new Error('Observed: ' + event);
     }
     export function onCommitAdvanced(state, ctx) {
       const { own } = state;
       if (own.overdueAt && ctx.now() > own.overdueAt) observe('dropped');
       if (own.setAt && ctx.now() > own.setAt + 100) own.overdueAt = ctx.now();
       own.setAt = ctx.now();
       ctx.setTimer('idle', 100);
       drain(state, ctx);
     }
     export function onTimer({ own }, name, ctx) {
       if (ctx.now() === own.setAt) observe('fired');
       own.setAt = own.overdueAt = 0;
     }`,
  );
}

async function failureOf(...args: string[]) {
  const { out } = await grade(...args, '--json');
  return (JSON.parse(out) as RunResult).tasks[0]?.tests[0]?.failure;
}

test('a cancelled timer fires in no grading, replay or fuzzing', async () => {
  writeSolution('fired');
  expect((await grade('7')).code).toBe(0);
  expect((await grade('replay', '7', '--seed', '1')).code).toBe(0);
  book.write('.grade/fuzz.json', JSON.stringify({ version: 1, tasks: { [task]: [1] } }));
  expect((await grade('fuzz', '7', '--seeds', '1', '--jobs', '1')).out).not.toContain('fails again');
});

test('every command repeats a failure from its short seed, or from a long form of it', async () => {
  writeSolution('dropped');
  const { seed, summary, location } = (await failureOf('7')) ?? {};
  expect({ seed, summary }).toEqual({ seed: 1, summary: expect.stringContaining('Observed: dropped') as string });
  for (const args of [
    ['replay', '7'],
    ['replay', '7', '--seed', '1'],
    ['replay', '7', '--seed', '20000000001'],
    ['7', '--seed', '10000000001', '--seeds', '1'],
  ])
    expect(await failureOf(...args)).toMatchObject({ seed, summary, location });
});

test('fuzzing retries a stored long seed, and reports its short form', async () => {
  writeSolution('dropped');
  book.write('.grade/fuzz.json', JSON.stringify({ version: 1, tasks: { [task]: [10_000_000_001] } }));
  const { out } = await grade('fuzz', '7', '--seeds', '1', '--jobs', '1');
  expect(out).toContain('seed 1 fails again');
  expect(out).toContain('replay task-07 --fuzz --seed 1 ');
  expect((await grade('replay', '7', '--fuzz')).out).toContain('Observed: dropped');
});

test('one seed gives one trace, and another seed another', async () => {
  const runsOf = async (seed: string) => {
    const { out } = await grade('replay', '7', '--reference', '--whole', '--json', '--seed', seed);
    const { tasks } = JSON.parse(out) as {
      tasks: { tests: { transcripts?: { hash: string; lines: string[] }[] }[] }[];
    };
    return tasks.flatMap(({ tests }) => tests.flatMap(({ transcripts = [] }) => transcripts));
  };
  const runs = await runsOf('7');
  expect(runs[0]?.lines).toContainEqual(expect.stringMatching(/^ +#1 +\d+ ms {2}\S/));
  expect(runs[0]).not.toHaveProperty('entries');
  expect(await runsOf('7')).toEqual(runs);
  expect((await runsOf('8'))[0]?.hash).not.toBe(runs[0]?.hash);
});

test.each(['4294967296', '9999999999', '14294967296', '10000000001.5'])('rejects the seed %s', async (seed) => {
  expect((await grade('replay', '7', '--seed', seed)).err).toContain('--seed needs a whole number');
});
