import { JAVASCRIPT_ERRORS } from '../../../explain/recorder/javascript-errors.ts';
import type { Slip } from '../../../explain/slips/slip.ts';
import { explainingSlipOf, overflowsStack } from '../../../grading/results/likely-mistake.ts';
import type { Diagnosis, TaskResult } from '../../../grading/results/model.ts';
import { causingTypeErrorOf } from '../../../grading/results/type-errors.ts';
import type { Hint } from './hints.ts';

/** A diagnosis, or a slip, which has no id in the catalogue. */
export type NamedMistake = Omit<Diagnosis, 'mistake'> & { readonly mistake?: string };

const RECURSION_HINT: Hint = {
  title: 'what to change',
  paragraphs: [
    'The call stack overflowed. That happens if a function calls itself without end, directly or through other functions.',
    'Find the call that repeats. If you meant another function with a similar name, call that one. Otherwise check for the case that ends the recursion before the call, and change the arguments or the state so that each call comes closer to it.',
  ],
};

/** Returns the one line that names a slip. */
export function nameOfSlip(slip: Slip): string {
  return JAVASCRIPT_ERRORS[slip.kind].slip.describe(slip)[0];
}

/** Returns what a report names as the likely mistakes. A slip, a stack overflow or a causing type error leaves no other. */
export function namedMistakes(result: TaskResult): readonly NamedMistake[] {
  const slip = result.isPlannedFailure ? undefined : explainingSlipOf(result);
  if (slip)
    return [
      {
        title: nameOfSlip(slip),
        signals: [{ kind: 'code', says: 'the failure vanishes when this is corrected', line: slip.line }],
      },
    ];
  return causingTypeErrorOf(result) || overflowsStack(result) ? [] : (result.diagnoses ?? []);
}

/** Builds the hints for the slip or the stack overflow that explains the counterexample, if there is one. */
export function hintsForSlip(result: TaskResult): readonly Hint[] | undefined {
  const slip = explainingSlipOf(result);
  if (!slip) return overflowsStack(result) ? [RECURSION_HINT] : undefined;
  const [, question, explanation, fix] = JAVASCRIPT_ERRORS[slip.kind].slip.describe(slip);
  const hint = { title: 'the fix', paragraphs: [explanation, fix] };
  // Any other screen has named the slip, which answers the question.
  return result.isPlannedFailure ? [{ title: 'a question', paragraphs: [question] }, hint] : [hint];
}
