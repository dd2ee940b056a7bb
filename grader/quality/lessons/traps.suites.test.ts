import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { applyMutant } from '../../authoring/mutant.ts';
import { gradeIn } from '../../cli/testing/grade-in.ts';
import { failedTestsOf } from '../../results/counterexample.ts';
import type { RunResult, Task, TaskResult } from '../../results/model.ts';
import { firstStepOf } from '../../results/step-of-failure.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { withStubs } from '../../testing/partly-written.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../workbook/discover.ts';
import { solutionFolder, taskFolder } from '../../workbook/task-folders.ts';
import { shortId } from '../../workbook/task-id.ts';
import { loadTraps, type Trap } from './trap.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
const traps = await loadTraps();
const cases = tasks.flatMap((task) =>
  (traps.get(shortId(task.id)) ?? []).map((trap) => [shortId(task.id), trap.about, task, trap] as const),
);
const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const { id } of tasks) copyTask(book, id);

/** Writes the trap's version of the learner's file, as it is after a step. */
async function writeAfter(
  step: number,
  { id, manifest: { file, exports, steps = [] } }: Task,
  trap: Trap,
): Promise<void> {
  const simple = await applyMutant(readFileSync(join(root, solutionFolder(id), file), 'utf8'), trap);
  if ('problem' in simple) throw new Error(simple.problem);
  const stubs = exports.filter((one) => firstStepOf(one, steps) > step);
  book.write(`${taskFolder(id)}/${file}`, stubs.length > 0 ? withStubs(simple.code, stubs) : simple.code);
}

// Tasks that are graded together share warm processes, which halves the time. The tests then get the cached results.
beforeAll(async () => {
  // Elsewhere, `-t` often selects a single trap.
  if (process.env['CI'] === undefined) return;
  // A capstone's result also depends on the earlier tasks' files.
  const independent = cases.filter(([, , { own }]) => !own);
  for (let offset = 0; ; offset++) {
    const round = independent.filter(
      ([, , , { writtenInStep, brokenInStep }]) => writtenInStep + offset < brokenInStep,
    );
    if (round.length === 0) return;
    for (const [, , task, trap] of round) await writeAfter(trap.writtenInStep + offset, task, trap);
    await grade(...new Set(round.map(([name]) => name)));
  }
}, 1_200_000);

test.for(cases)('%s: the version that %s passes its step, and fails the lesson’s way', async ([name, , task, trap]) => {
  const { steps = [] } = task.manifest;
  // Remove the earlier traps from a capstone's parts.
  for (const { id } of task.own ?? []) copyTask(book, id);

  /** Grades the file as it is after a step, and checks that the report asks for the next one. */
  async function gradeAfter(step: number) {
    await writeAfter(step, task, trap);
    const { out: screen } = await grade(name);
    expect(screen).toContain(`Step ${step + 1} of ${steps.length}: `);
    expect(screen).not.toMatch(/type error/i);
    return { screen, result: (JSON.parse((await grade(name, '--json')).out) as RunResult).tasks[0] as TaskResult };
  }

  for (let step = trap.writtenInStep; step < trap.brokenInStep - 1; step++) {
    const { screen, result } = await gradeAfter(step);
    expect(failedTestsOf(result), screen).toEqual([]);
    expect(screen).not.toContain('Check this first');
  }
  const { screen, result } = await gradeAfter(trap.brokenInStep - 1);
  expect(result.counterexample, screen).toBe(trap.test);
  for (const pattern of trap.shows) expect(screen.replaceAll(/\s+/g, ' '), screen).toMatch(pattern);
});
