import { diagnose } from '../../grading/diagnosis/diagnose.ts';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import type { RunResult, TaskResult } from '../../grading/results/model.ts';
import { runVariants, type Variant, type VariantOptions } from '../../testing/harness/variants.ts';

/** Returns each variant's result. Throws if the grader itself fails. */
export async function gradeVariants(
  root: string,
  variants: readonly Variant[],
  options?: VariantOptions,
): Promise<readonly TaskResult[]> {
  const { result, cleanUp } = await runVariants(root, variants, options);
  cleanUp();
  return requireGraded(result).tasks;
}

/** Returns each variant's result with its diagnoses. Throws if the grader itself fails. */
export async function gradeAndDiagnose(root: string, variants: readonly Variant[]): Promise<readonly TaskResult[]> {
  const { result, cleanUp } = await runVariants(root, variants);
  try {
    return (await diagnose(requireGraded(result), { root, mistakes: await loadMistakes(root) })).tasks;
  } finally {
    cleanUp();
  }
}

function requireGraded(result: RunResult): RunResult {
  if (result.graderError !== undefined) throw new Error(result.graderError);
  return result;
}
