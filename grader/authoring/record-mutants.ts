import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { loadMistakes } from '../diagnosis/load-mistakes.ts';
import type { Task } from '../results/model.ts';
import { isRecordedForMutants, mutantOutcomeOf } from '../results/mutant-outcome.ts';
import { UsageError } from '../support/usage-error.ts';
import { mutantOutcomesFile } from '../workbook/task-folders.ts';
import { readMutantFiles } from './mutant-files.ts';
import type { GradedVariant, Variant } from './variant.ts';
import { buildVariants } from './variants.ts';

/**
 * Saves the mutants of a task's own mistakes in `folder`, and returns them with only the tests to record selected.
 * Leaves out each `<name>.mutants.ts`, where a course keeps the mutants of its own mistakes.
 */
export async function mutantsToRecord(root: string, task: Task, folder: string): Promise<readonly Variant[]> {
  const tests = task.manifest.tests.filter(isRecordedForMutants);
  if (tests.length === 0) return [];
  const mistakes = await loadMistakes(root, [task.id]);
  const files = (await readMutantFiles(root, task.id)).filter(({ file }) => basename(file) === 'mutants.ts');
  const { variants, problems } = await buildVariants(root, task, files, folder, { mistakes });
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  return variants
    .filter(({ planted }) => mistakes.some((one) => one.id === planted?.mistake && one.task !== null))
    .map((variant) => {
      const selectedTests = tests.filter(({ step = 0 }) => step <= lastStepOf(variant)).map(({ name }) => name);
      return { ...variant, task: { ...variant.task, selectedTests } };
    });
}

/** Stores the outcomes of a task's graded mutants, and returns the file's path in the workbook. */
export async function writeMutantOutcomes(
  root: string,
  task: string,
  graded: readonly GradedVariant[],
): Promise<string> {
  const linesByMistake = new Map<string, Set<string>>();
  for (const { variant, result } of graded) {
    const mistake = variant.planted?.mistake ?? '';
    const lines = linesByMistake.get(mistake) ?? new Set();
    for (const step of new Set(variant.task.manifest.tests.map((test) => test.step)))
      if ((step ?? 0) <= lastStepOf(variant)) lines.add(`    ${JSON.stringify(mutantOutcomeOf(result, step))}`);
    linesByMistake.set(mistake, lines);
  }
  const entries = [...linesByMistake].map(
    ([mistake, lines]) => `  ${JSON.stringify(mistake)}: [\n${[...lines].sort().join(',\n')}\n  ]`,
  );
  const file = mutantOutcomesFile(task);
  await writeFile(join(root, file), `{\n${entries.sort().join(',\n')}\n}\n`);
  return file;
}

/** A bug may first show in a later step than its own, but a checkpoint lacks those steps' code. */
function lastStepOf({ isInCheckpoint, step }: Variant): number {
  return (isInCheckpoint ? step : undefined) ?? Infinity;
}
