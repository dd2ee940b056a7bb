import { expect, test } from 'vitest';
import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { readLastRun } from '../../learning/progress/last-run.ts';
import type { Task } from '../../grading/results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';

const TASK = 'task-11-paxos-prepare';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, TASK);
const task = (await discover(book.root)).tasks[0] as Task;
const step6 = (await checkpointSources(book.root, task))[6] ?? '';

/** Grades the checkpoint of step 6, after one optional edit. */
async function screenOf(find = '', replacement = ''): Promise<string> {
  expect(step6).toContain(find);
  book.write(`tasks/${TASK}/paxos-prepare.ts`, step6.replace(find, replacement));
  return (await grade('11')).out;
}

const inOneLine = (screen: string): string => screen.replaceAll(/\s+/g, ' ');

const duel = new RegExp(
  [
    'C1 and C2 have preempted each other 4 times in turn',
    String.raw`accept\(2.C1, "a"\)[^#]* C1 [^#]*nack\(promised 2.C2`,
    'C1[^#]* retry [^#]*ballot 3.C1',
    String.raw`accept\(2.C2, "b"\)[^#]* C2 [^#]*nack\(promised 3.C1`,
    'C2[^#]* retry [^#]*ballot 3.C2',
  ].join('.*'),
);

test('the checkpoint of step 6 shows two proposers that preempt each other in turn', async () => {
  const screen = await screenOf();
  expect(inOneLine(screen)).toMatch(duel);
  expect((await readLastRun(book.root, TASK)).result?.isPlannedFailure).toBe(true);
  expect(inOneLine(screen)).toMatch(/every 200 ms.*ctx\.setTimer\('retry'/);
  expect(screen.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
});

test.each([
  ['a longer wait', 'RETRY_MS = 200', 'RETRY_MS = 500'],
  ['no timer in onNack, as in the walkthrough', 'finish.\n  scheduleRetry(ctx);', 'finish.'],
])('the duel also appears with %s', async (_, find, replacement) => {
  expect(inOneLine(await screenOf(find, replacement))).toMatch(duel);
});

test('a fixed wait that avoids the duel still fails', async () => {
  const screen = await screenOf('  // A stale nack must', '  scheduleRetry(ctx);\n  // A stale nack must');
  expect(inOneLine(screen)).toMatch(/19 of 20 points.*21 rejected proposers retry at the same moment/);
});
