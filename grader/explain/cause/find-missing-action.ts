import type { Deviation } from '../findings.ts';
import type { Failure } from '../failure.ts';

/**
 * Returns an action of the reference that the faulty call omits. The reference may do more than the lesson requires, so
 * the action must be the one that the table row checks, or the only difference between the two.
 */
export function findMissingAction({ cause, rows }: Failure): string | undefined {
  const deviations = cause?.deviations ?? [];
  const mismatch = rows?.[0]?.mismatch;
  const checkedField = mismatch?.kind === 'state' ? mismatch.field?.split('.')[0] : undefined;
  const relevant = checkedField === undefined ? deviations : deviations.filter(({ field }) => field === checkedField);
  return relevant.every(isOmission) && new Set(relevant.map(subjectOf)).size === 1 ? relevant[0]?.action : undefined;
}

/** A field that was left alone or merely cleared is an omission, but one that got a wrong value is not. */
function isOmission({ kind, action, changed, value }: Deviation): boolean {
  return action !== undefined && (kind === 'missing-effect' || !changed || value === null);
}

/** The same action for several peers counts as one. */
function subjectOf({ field, action, withoutRecipient }: Deviation): string | undefined {
  return field ?? withoutRecipient ?? action;
}
