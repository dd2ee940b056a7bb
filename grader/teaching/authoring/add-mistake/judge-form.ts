import type { LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import { matchSignatures } from '../../../grading/diagnosis/match-signatures.ts';
import type { Slip } from '../../../explain/slips/slip.ts';
import { equalsCheckpoint } from '../../../grading/results/checkpoint-outcome.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { explainingSlipOf } from '../../../grading/results/likely-mistake.ts';
import type { TaskResult, TypeDiagnostic } from '../../../grading/results/model.ts';
import { causingTypeErrorOf } from '../../../grading/results/type-errors.ts';

/** What the wrong file's report makes of its new mistake. */
export type FormVerdict =
  /** `others` are named with it. `displaced` fail alike, and are not. */
  | { readonly kind: 'named'; readonly others: readonly string[]; readonly displaced: readonly string[] }
  | { readonly kind: 'type-error'; readonly error: TypeDiagnostic }
  | { readonly kind: 'slip'; readonly slip: Slip }
  | { readonly kind: 'unattempted' }
  | { readonly kind: 'only-runs' }
  | { readonly kind: 'collision'; readonly others: readonly string[] }
  | { readonly kind: 'unnamed' };

/** `result` is the wrong file's, diagnosed with `mistakes`, which include the new one. */
export function judgeForm(id: string, result: TaskResult, mistakes: readonly LoadedMistake[]): FormVerdict {
  const [error, slip, shown] = [causingTypeErrorOf(result), explainingSlipOf(result), counterexampleOf(result)];
  if (error) return { kind: 'type-error', error };
  if (!shown) return { kind: 'unnamed' };
  if (equalsCheckpoint(result, shown.step ?? 0)) return { kind: 'unattempted' };
  if (slip) return { kind: 'slip', slip };
  const matches = matchSignatures(result, shown, mistakes);
  const own = matches.find(({ mistake }) => mistake.id === id);
  const alike = matches
    .filter((match) => match !== own && match.isExact && match.sameFailures.length === own?.sameFailures.length)
    .map(({ mistake }) => mistake.id);
  const named = result.diagnoses?.map(({ mistake }) => mistake) ?? [];
  if (named.includes(id))
    return {
      kind: 'named',
      others: named.filter((other) => other !== id),
      displaced: alike.filter((other) => !named.includes(other)),
    };
  if (!own) return { kind: 'unnamed' };
  if (!own.hasRows) return { kind: 'only-runs' };
  return alike.length > 0 ? { kind: 'collision', others: alike } : { kind: 'unnamed' };
}
