import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failedTestsOf } from '../results/counterexample.ts';
import type { RunResult } from '../results/model.ts';
import { currentStep, stepProgress } from '../results/step-progress.ts';
import { copyTask } from '../testing/copy-task.ts';
import { withStubs } from '../testing/partly-written.ts';
import { emptyWorkbook } from '../testing/workbook.ts';
import { discover } from '../workbook/discover.ts';
import { solutionFolder, taskFolder } from '../workbook/task-folders.ts';
import { gradeIn } from './testing/grade-in.ts';

const { tasks } = await discover(join(import.meta.dirname, '../..'));
const book = emptyWorkbook();
const { spawnGrade } = gradeIn(book);
for (const { id } of tasks) copyTask(book, id);

test.each([2, 3, 4, 5])(
  'a reference that is written up to step %i is sent to that step',
  async (number) => {
    const staged = tasks.flatMap(({ id, manifest: { steps = [], exports, file, checkpoints } }) => {
      if (checkpoints) return [];
      const written = steps.slice(0, number - 1).flatMap(({ functions }) => functions);
      // A step that only extends a function can't be taken out of the reference.
      if (!steps[number - 1]?.functions.some((name) => !written.includes(name))) return [];
      const reference = readFileSync(join(book.root, solutionFolder(id), file), 'utf8');
      const stubs = exports.filter((name) => !written.includes(name));
      book.write(`${taskFolder(id)}/${file}`, withStubs(reference, stubs));
      return [id];
    });
    const { out } = await spawnGrade(...staged, '--seeds', '1', '--json');
    const outcomes = (JSON.parse(out) as RunResult).tasks.map((result) => ({
      id: result.task,
      step: currentStep(stepProgress(result))?.number,
      failed: failedTestsOf(result).map(({ name }) => name),
      warnings: result.tests.flatMap(({ earlyCheck }) => earlyCheck?.warning ?? []),
    }));
    expect(outcomes).toEqual(staged.map((id) => ({ id, step: number, failed: [], warnings: [] })));
  },
  600_000,
);
