import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnose } from '../diagnosis/diagnose.ts';
import type { LoadedMistake } from '../diagnosis/load-mistakes.ts';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { RunResult, TaskResult } from '../results/model.ts';
import { discover } from '../workbook/discover.ts';
import { checkReferences, findReferences, type KnownTest } from './mistake-references.ts';
import type { GradedVariant, Variant } from './variant.ts';

/**
 * Pairs each variant (a starter, correct solution or mutant graded to test the suites) with its result and top
 * diagnosis. The diagnosis is computed from test results only (`alone`) and with source analysis too (`withCode`).
 */
export async function diagnoseVariants(
  root: string,
  variants: readonly Variant[],
  run: RunResult,
  mistakes: readonly LoadedMistake[],
  { withoutCauses }: SuiteOptions,
): Promise<readonly GradedVariant[]> {
  const references = run.tasks.filter((_, i) => variants[i]?.kind === 'reference');
  const problems = await checkMistakeReferences(root, mistakes, references);
  const withoutCode = await diagnose(run, { root, mistakes, withCode: false, fromAllFailures: true });
  const withCode = await diagnose(run, { root, mistakes, fromAllFailures: true });
  // A learner's report depends on the faulty function, so it can't be predicted without that search.
  const reported = withoutCauses ? undefined : await diagnose(run, { root, mistakes });
  return pairVariants(variants, withCode).map(({ variant, result }, i) => ({
    variant,
    result,
    alone: topDiagnosis(withoutCode.tasks[i]),
    withCode: topDiagnosis(result),
    reported: reported?.tasks[i],
    ...(variant.kind === 'reference' && { mistakeProblems: problems.get(result.task) ?? [] }),
  }));
}

/** Pairs each variant with its result, without a diagnosis. */
export function pairVariants(variants: readonly Variant[], { tasks }: RunResult): readonly GradedVariant[] {
  return variants.map((variant, i) => {
    const result = tasks[i];
    if (!result) throw new Error('A variant has no result.');
    return { variant, result, alone: null, withCode: null };
  });
}

function topDiagnosis(result: TaskResult | undefined): string | null {
  return result?.diagnoses?.[0]?.mistake ?? null;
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
  for (const { task, file } of mistakes) {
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
