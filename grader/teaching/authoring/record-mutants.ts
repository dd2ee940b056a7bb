import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import { failedTestsOf } from '../../grading/results/counterexample.ts';
import { priorityOf } from '../../grading/results/lesson-steps.ts';
import type { ManifestTest, Task, TaskResult } from '../../grading/results/model.ts';
import {
  hasFailingRows,
  hasFixedRows,
  mutantOutcomeOf,
  type MutantOutcome,
  type MutantOutcomes,
} from '../../grading/results/mutant-outcome.ts';
import { UsageError } from '../../base/usage-error.ts';
import { readOutcomesFile } from '../../grading/workbook/mutant-outcomes.ts';
import { outcomesFileOf, solutionFolder } from '../../grading/workbook/task-folders.ts';
import { readMutantFiles } from './mutant-files.ts';
import type { Variant } from './variant.ts';
import { buildVariants } from './variants.ts';

/** Grades each task's submission, and returns the results in the same order. */
export type Grade = (tasks: readonly Task[]) => Promise<readonly TaskResult[]>;

export interface RecordedMutant {
  readonly variant: Variant;
  /** Undefined if the mutant passes. */
  readonly outcome: MutantOutcome | undefined;
}

/** Saves the mutants of a task's own mistakes in `folder`. `ids` selects mistakes, and defaults to all. */
export async function mutantsToRecord(
  root: string,
  task: Task,
  folder: string,
  ids?: readonly string[],
): Promise<readonly Variant[]> {
  const mistakes = await loadMistakes(root, [task.id]);
  const wanted = mistakes.filter((one) => one.task !== null && (ids?.includes(one.id) ?? true)).map(({ id }) => id);
  if (wanted.length === 0) return [];
  const files = await readMutantFiles(root, task.id);
  const options = { only: wanted, mistakes, withUntrusted: true };
  const { variants, problems } = await buildVariants(root, task, files, folder, options);
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  return variants.filter(({ planted }) => planted);
}

/** Finds out how each mutant fails its step. Runs are slow, so they are graded only if no row fails. */
export async function recordMutants(variants: readonly Variant[], grade: Grade): Promise<readonly RecordedMutant[]> {
  const outcomes = new Map<Variant, MutantOutcome | undefined>();
  const record = async (some: readonly Variant[], isQuick: boolean): Promise<void> => {
    const tasks = some.map((variant) => withTestsToRecord(variant, isQuick));
    const results = tasks.length > 0 ? await grade(tasks) : [];
    for (const [i, variant] of some.entries()) outcomes.set(variant, results[i] && firstOutcomeOf(results[i]));
  };
  await record(
    variants.filter((variant) => variant.step !== undefined && testsToRecord(variant, true).length > 0),
    true,
  );
  const needsRuns = (variant: Variant): boolean => {
    const outcome = outcomes.get(variant);
    return !outcome || !hasFailingRows(outcome);
  };
  await record(variants.filter(needsRuns), false);
  return variants.map((variant) => ({ variant, outcome: outcomes.get(variant) }));
}

/** Returns how a file fails the first step in which it gets something wrong. */
function firstOutcomeOf(result: TaskResult): MutantOutcome | undefined {
  const [first] = failedTestsOf(result).toSorted((a, b) => (a.step ?? Infinity) - (b.step ?? Infinity) || 0);
  return first && mutantOutcomeOf(result, first.step);
}

/** `isQuick` selects the tests whose failures a report prefers: tables and the lesson's example. */
function testsToRecord({ task, step, planted }: Variant, isQuick: boolean): readonly ManifestTest[] {
  const { tests, steps } = task.manifest;
  // An update replaces the record of `mutants.ts`, so it must not depend on a course's tests.
  const isShipped = planted?.file === `${solutionFolder(task.id)}/mutants.ts`;
  return tests.filter(
    (test) =>
      (task.selectedTests?.includes(test.name) ?? true) &&
      (step === undefined || test.step === step) &&
      !(isShipped && test.added) &&
      (!isQuick || hasFixedRows(test) || priorityOf(test, steps).isExample),
  );
}

export function withTestsToRecord(variant: Variant, isQuick: boolean): Task {
  return { ...variant.task, selectedTests: testsToRecord(variant, isQuick).map(({ name }) => name) };
}

/**
 * Stores the outcomes beside the files of their mutants, and returns the written files' paths in the workbook. With
 * `keepsOthers`, the mistakes that were not graded keep their records.
 */
export async function writeMutantOutcomes(
  root: string,
  recorded: readonly RecordedMutant[],
  keepsOthers = false,
): Promise<readonly string[]> {
  const byFile = Map.groupBy(recorded, ({ variant }) => outcomesFileOf(variant.planted?.file ?? ''));
  for (const [file, mutants] of byFile) {
    const byMistake = Map.groupBy(mutants, ({ variant }) => variant.planted?.mistake ?? '');
    const fresh = [...byMistake].map(([id, own]) => [id, own.flatMap(({ outcome }) => outcome ?? [])] as const);
    const outcomes = { ...(keepsOthers && readOutcomesFile(root, file)), ...Object.fromEntries(fresh) };
    await writeFile(join(root, file), formatOutcomes(outcomes));
  }
  return [...byFile.keys()];
}

/** Writes each distinct outcome on one line, so that a diff shows which have changed. */
export function formatOutcomes(outcomes: MutantOutcomes): string {
  const entries = Object.entries(outcomes).map(([id, own]) => {
    const lines = [...new Set(own.map((outcome) => `    ${JSON.stringify(outcome)}`))].sort();
    return `  ${JSON.stringify(id)}: [\n${lines.join(',\n')}\n  ]`;
  });
  return `{\n${entries.sort().join(',\n')}\n}\n`;
}
