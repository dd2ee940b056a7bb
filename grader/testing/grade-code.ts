import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { diagnose, type DiagnoseOptions } from '../grading/diagnosis/diagnose.ts';
import type { PathLine } from '../explain/recorder/call-path.ts';
import type { Failure } from '../explain/failure.ts';
import { sandboxForTests } from './isolate/sandbox-for-tests.ts';
import { counterexampleOf } from '../grading/results/counterexample.ts';
import type { TaskResult } from '../grading/results/model.ts';
import { run, type RunnerRequest } from '../grading/runner/node-runner.ts';
import { toolkitIn } from '../grading/runner/toolkit.ts';
import { discover } from '../grading/workbook/discover.ts';

export const root = join(import.meta.dirname, '../..');
const { findBundle } = (await import(pathToFileURL(join(root, 'grader/bin/bundle.js')).href)) as {
  findBundle: (root: string) => Promise<string>;
};
export const toolkit = toolkitIn(await findBundle(root));
export const sandbox = await sandboxForTests(toolkit.host);

interface GradedCode {
  readonly result: TaskResult;
  /** The failure that the report explains. */
  readonly failure: Failure | undefined;
}

/** Grades `code` with the task's table tests, unless `request` selects others. */
export async function gradeCode(
  id: string,
  code: string,
  request: Partial<RunnerRequest> = {},
  diagnosis: Partial<DiagnoseOptions> = {},
): Promise<GradedCode> {
  const task = (await discover(root)).tasks.find((one) => one.id === id);
  if (!task) throw new Error(`There is no ${id}.`);
  const folder = mkdtempSync(join(tmpdir(), 'lines-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const submission = join(folder, 'solution.ts');
  writeFileSync(submission, code);
  const graded = await run({
    root,
    toolkit,
    tasks: [{ ...task, submission }],
    options: { seeds: 1, firstSeed: 1 },
    wanted: (name) => task.manifest.tests.some((one) => one.name === name && one.suite === 'unit'),
    ...request,
  });
  expect(graded.graderError).toBeUndefined();
  const [result] = (await diagnose(graded, { root, mistakes: [], withCode: false, ...diagnosis })).tasks;
  if (!result) throw new Error('Nothing was graded.');
  return { result, failure: counterexampleOf(result)?.failure };
}

/** Returns the lines of a failure's listings. */
export function listedLines(failure: Failure | undefined): readonly PathLine[] {
  return failure?.path?.excerpt.flatMap(({ lines }) => lines) ?? [];
}
