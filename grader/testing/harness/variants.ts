import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { discover } from '../../grading/workbook/discover.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { RunResult, Task } from '../../grading/results/model.ts';
import { run } from '../../grading/runner/node-runner.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';

/** Code to be graded in place of a task's file. */
export interface Variant {
  readonly name: string;
  /** The task id. */
  readonly task: string;
  readonly code: string;
  /** The names of the tests to run. Defaults to all. */
  readonly selectedTests?: readonly string[];
}

/** The result of grading variants. Their files stay on disk until `cleanUp` is called. */
export interface VariantRun {
  readonly result: RunResult;
  /** Absolute paths of the graded files, in the variants' order. */
  readonly files: readonly string[];
  readonly cleanUp: () => void;
}

export interface VariantOptions extends Partial<SuiteOptions> {
  /** Overrides the number of concurrent child processes. */
  readonly children?: number;
  /** Selects the tests to run. Defaults to all. */
  readonly wanted?: (test: string) => boolean;
}

/** Grades variants of the workbook's tasks, all in one run. */
export async function runVariants(
  root: string,
  variants: readonly Variant[],
  { children, wanted, ...options }: VariantOptions = {},
): Promise<VariantRun> {
  const folder = mkdtempSync(join(tmpdir(), 'variants-'));
  const { tasks } = await discover(root);
  const submissions = variants.map(({ task: id, code, selectedTests }, i): Task => {
    const found = tasks.find((one) => one.id === id);
    if (!found) throw new Error(`There is no task ${id}.`);
    // Drop `own`, the learner's solutions to earlier tasks, so that the reference solutions are used instead.
    const { own: _own, ...task } = found;
    const submission = join(folder, `${i + 1}.ts`);
    writeFileSync(submission, code);
    return { ...task, submission, ...(selectedTests && { selectedTests }) };
  });
  const { findBundle } = (await import(pathToFileURL(join(root, 'grader/bin/bundle.js')).href)) as {
    findBundle: (root: string) => Promise<string>;
  };
  const toolkit = toolkitIn(await findBundle(root));
  const result = await run({
    root,
    tasks: submissions,
    toolkit,
    options: { seeds: null, firstSeed: 1, withoutLines: true, ...options },
    ...(children !== undefined && { children }),
    ...(wanted && { wanted }),
  });
  return {
    result,
    files: submissions.map(({ submission }) => submission),
    cleanUp: () => rmSync(folder, { recursive: true, force: true }),
  };
}
