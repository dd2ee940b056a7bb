import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnose } from '../../grading/diagnosis/diagnose.ts';
import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import type { RunResult, TaskResult } from '../../grading/results/model.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { checkReferences, findReferences, type KnownTest } from './mistake-references.ts';
import { recognitionOf } from './recognition.ts';
import type { GradedVariant, Variant } from './variant.ts';

/** Pairs each variant with its result. Unless it only has to fail, diagnoses it and says whether its mistake is recognized. */
export async function diagnoseVariants(
  root: string,
  variants: readonly Variant[],
  run: RunResult,
  mistakes: readonly LoadedMistake[],
): Promise<readonly GradedVariant[]> {
  const references = run.tasks.filter((_, i) => variants[i]?.kind === 'reference');
  const problems = await checkMistakeReferences(root, mistakes, references);
  const toDiagnose = run.tasks.filter((_, i) => !variants[i]?.isKillOnly);
  const { tasks } = await diagnose({ ...run, tasks: toDiagnose }, { root, mistakes });
  const diagnosedByResult = new Map(toDiagnose.map((result, i) => [result, tasks[i]]));
  return pairVariants(variants, run.tasks).map(({ variant, result: graded }) => {
    const result = diagnosedByResult.get(graded);
    if (!result) return { variant, result: graded };
    const { planted, isEarly, kind } = variant;
    const own = mistakes.filter(({ task }) => task === null || task === result.task);
    return {
      variant,
      result,
      ...(planted && !isEarly && { recognition: recognitionOf(planted.mistake, result, own) }),
      ...(kind === 'reference' && { mistakeProblems: problems.get(result.task) ?? [] }),
    };
  });
}

/** Pairs each variant with its result, without a diagnosis. */
export function pairVariants(variants: readonly Variant[], results: readonly TaskResult[]): readonly GradedVariant[] {
  return variants.map((variant, i) => {
    const result = results[i];
    if (!result) throw new Error('A variant has no result.');
    return { variant, result };
  });
}

/**
 * Returns, by task, messages about unknown tests, table-test rows and tags in the mistake definitions. Mistakes shared
 * by all tasks are reported under the first task.
 */
async function checkMistakeReferences(
  root: string,
  mistakes: readonly LoadedMistake[],
  results: readonly TaskResult[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const problems = new Map<string, readonly string[]>();
  for (const { task, file } of mistakes.filter(({ signals }) => signals)) {
    const result = results.find((one) => task === null || one.task === task);
    // The learners' edition has no source files for mistakes.
    if (!result || !existsSync(join(root, file))) continue;
    const references = findReferences(readFileSync(join(root, file), 'utf8'));
    if (references.length === 0) continue;
    const tests = task === null ? await allKnownTests(root, results) : knownTests(result);
    problems.set(result.task, [...(problems.get(result.task) ?? []), ...checkReferences(file, references, tests)]);
  }
  return problems;
}

/** Lists the tests with their cases. Omits the cases of a failed or malformed test, because they may be incomplete. */
function knownTests({ tests }: TaskResult): readonly KnownTest[] {
  return tests.map(({ name, title = name, verdict, suiteProblems, cases = [] }) =>
    verdict === 'pass' && !suiteProblems ? { name, title, cases } : { name, title },
  );
}

async function allKnownTests(root: string, results: readonly TaskResult[]): Promise<readonly KnownTest[]> {
  const { tasks } = await discover(root);
  return tasks.flatMap(({ id, manifest }) => {
    const result = results.find(({ task }) => task === id);
    return result ? knownTests(result) : manifest.tests;
  });
}
