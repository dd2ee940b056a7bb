import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkpointSources } from '../../../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { withPublicTests } from '../../../../teaching/handout/hand-out.ts';
import { readLastRun } from '../../../../learning/progress/last-run.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { copyTask } from '../../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { discover } from '../../../../grading/workbook/discover.ts';
import { outcomesFile } from '../../../../grading/workbook/task-folders.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const TASK = 'task-01-log-replication';
const EXAMPLE = 'does not count entries appended after the request was sent';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, TASK, /^resets nextIndex|^sets matchIndex|^does not count/);
const loadTask = async () => (await discover(book.root)).tasks[0] as Task;
const readOutcomes = () => JSON.parse(readFileSync(join(book.root, outcomesFile(TASK)), 'utf8')) as object;
const shipped = readOutcomes();
const simple = (await checkpointSources(book.root, await loadTask()))[4] ?? '';
const faulty = simple.replace('matchIndex[from] = ctx.log.lastIndex(state)', '$& + 1');

async function isPlanned(source: string): Promise<boolean> {
  book.write(`tasks/${TASK}/log-replication.ts`, source);
  const { out } = await grade('1');
  expect(out).toContain('Step 5 of 6');
  return (await readLastRun(book.root, TASK)).result?.isPlannedFailure === true;
}

test('replaces damaged outcomes, which then tell the simple version from a bug', async () => {
  book.write(outcomesFile(TASK), '<<<<<<<');
  expect((await grade('dev', 'outcomes', '1')).out).toContain(`${outcomesFile(TASK)}: written`);
  expect(Object.keys(readOutcomes())).toHaveLength(2);
  expect(shipped).toMatchObject(readOutcomes());
  expect([await isPlanned(faulty), await isPlanned(simple), await isPlanned(faulty)]).toEqual([false, true, false]);
});

test('the manifest carries the outcomes into a hand-out, without those of withheld tests', async () => {
  const task = await loadTask();
  expect(JSON.stringify(withPublicTests(task).manifest)).not.toContain(EXAMPLE);
  book.write(`tasks/${TASK}/task.json`, JSON.stringify(task.manifest));
  rmSync(join(book.root, outcomesFile(TASK)));
  expect([await isPlanned(faulty), await isPlanned(simple)]).toEqual([false, true]);
});
