import { diagnose } from '../../grading/diagnosis/diagnose.ts';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { runVariants, type Variant, type VariantOptions } from '../../testing/harness/variants.ts';

export type Graded<V extends Variant = Variant> = TaskResult & { readonly variant: V };

/** Returns each variant's result, in their order. Throws if the grader itself fails. */
export async function gradeVariants<V extends Variant>(
  root: string,
  variants: readonly V[],
  { withDiagnoses, ...options }: VariantOptions & { readonly withDiagnoses?: true } = {},
): Promise<readonly Graded<V>[]> {
  if (variants.length === 0) return [];
  const { result, cleanUp } = await runVariants(root, variants, options);
  try {
    if (result.graderError !== undefined) throw new Error(result.graderError);
    const { tasks } = withDiagnoses ? await diagnose(result, { root, mistakes: await loadMistakes(root) }) : result;
    return tasks.map((task, i) => ({ ...task, variant: variants[i] as V }));
  } finally {
    cleanUp();
  }
}

export function isKilled({ tests, problem }: TaskResult): boolean {
  return problem !== undefined || tests.some(({ verdict }) => verdict !== 'pass');
}
