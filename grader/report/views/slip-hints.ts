import type { Slip } from '../../harness/localize/slips/slip.ts';
import { explainingSlipOf } from '../../results/likely-mistake.ts';
import type { Diagnosis, TaskResult } from '../../results/model.ts';
import { causingTypeErrorOf } from '../../results/type-errors.ts';
import type { Hint } from './hints.ts';
import { SLIP_TEXTS } from './slip-texts.ts';

/** A diagnosis, or a slip, which has no id in the catalogue. */
export type NamedMistake = Omit<Diagnosis, 'mistake'> & { readonly mistake?: string };

/** Returns the one line that names a slip. */
export function nameOfSlip(slip: Slip): string {
  return SLIP_TEXTS[slip.kind].describe(slip)[0];
}

/** Returns what a report names as the likely mistakes. A slip, or a type error that is the cause, leaves no other. */
export function namedMistakes(result: TaskResult): readonly NamedMistake[] {
  const slip = result.isPlannedFailure ? undefined : explainingSlipOf(result);
  if (slip)
    return [
      {
        title: nameOfSlip(slip),
        signs: [{ kind: 'code', says: 'the failure vanishes when this is corrected', line: slip.line }],
      },
    ];
  return causingTypeErrorOf(result) ? [] : (result.diagnoses ?? []);
}

/** Builds the hints for the slip that explains the counterexample, if there is one. */
export function hintsForSlip(result: TaskResult): readonly Hint[] | undefined {
  const slip = explainingSlipOf(result);
  if (!slip) return undefined;
  const [, question, explanation, fix] = SLIP_TEXTS[slip.kind].describe(slip);
  return [
    { title: 'a question', paragraphs: [question] },
    { title: 'the fix', paragraphs: [explanation, fix] },
  ];
}
