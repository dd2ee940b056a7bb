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
// Both scenarios send a bad command with seed 3, but a grading gives that seed only to the second.
book.write(
  `tasks/${task}/hidden/cluster.test.ts`,
  `import { put, simulate, test } from '#harness/suite';
   const scenarioNamed = (name) => ({
     name,
     servers: 3,
     *reactions(run) {
       yield { do: 'wait', ms: 1000 };
       for (const node of run.servers) yield { do: 'ask', node, message: { command: put(run.seed === 3 ? 'bad' : name) } };
       yield { do: 'wait', ms: 200 };
     },
   });
   test(${JSON.stringify(manifest.tests[0]?.name)}, async () => {
     await simulate({ scenario: scenarioNamed('a command, with few seeds'), checkers: ['SMS'], seeds: 1 });
     await simulate({ scenario: scenarioNamed('a command, with enough seeds'), checkers: ['SMS'], seeds: 12 });
   });`,
);

beforeEach(() => rmSync(join(book.root, '.grade'), { recursive: true, force: true }));

/** Writes the reference, with a statement that runs on each commit. */
function writeSolution(statement: string): void {
  const reference = readFileSync(join(import.meta.dirname, '../../../solutions', task, 'apply-channel.ts'), 'utf8');
  book.write(
    `tasks/${task}/apply-channel.ts`,
    `${reference.replace('export function onCommitAdvanced', 'function drain')}
     let commits = 0;
     export function onCommitAdvanced(state, ctx) {
       const has = (word) => JSON.stringify(state.log).includes(word);
       ${statement}
       drain(state, ctx);
     }`,
  );
}

async function failureOf(...args: string[]) {
  const { out } = await grade(...args, '--json');
  return (JSON.parse(out) as RunResult).tasks[0]?.tests[0]?.failure;
}

/** Grades the task, and returns the arguments of the replay command in its report. */
async function printedReplay(): Promise<string[]> {
  const command = /npx grade (replay .*?)(?: {2}|$)/m.exec((await grade('7')).out)?.[1] ?? '';
  return [...command.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
}

test('the printed command skips an earlier scenario that would fail with its seed', async () => {
  writeSolution("if (has('bad')) throw new Error('A bad command.');");
  const { during, seed, summary } = (await failureOf('7')) ?? {};
  expect(during).toContain('enough seeds');
  expect(seed).toBe(3);
  expect(await failureOf('replay', '7')).toMatchObject({ during, seed, summary });
  const args = await printedReplay();
  expect(args.slice(-2)).toEqual(['--scenario', 'enough']);
  rmSync(join(book.root, '.grade'), { recursive: true });
  expect(await failureOf(...args)).toMatchObject({ during, seed, summary });
  expect((await failureOf('replay', '7', '--seed', '3'))?.during).toContain('few seeds');
});

test('the printed command names no scenario if the earlier ones have passed with its seed', async () => {
  writeSolution("if (has('enough')) throw new Error('A bad command.');");
  expect(await printedReplay()).toEqual(['replay', 'task-07', '--seed', '1']);
});

test('a replay repeats the run that showed hidden state', async () => {
  writeSolution("if (has('enough')) state.own.commits = ++commits;");
  const { during, seed, finding } = (await failureOf('7')) ?? {};
  expect({ seed, finding }).toEqual({ seed: 10, finding: 'G-HIDDEN-STATE' });
  expect(await failureOf('replay', '7')).toMatchObject({ during, seed, finding });
});

test.each(['replay', 'debug'])('`%s` rejects a scenario that no test has', async (command) => {
  writeSolution('');
  const { code, err } = await grade(command, '7', '--seed', '3', '--scenario', 'enuogh');
  expect(err).toContain('No scenario of the selected tests has “enuogh”');
  expect(code).toBe(2);
  expect((await grade(command, '7', '--seed', '3', '--scenario', 'Enough')).code).toBe(0);
});
