import type { Deviation } from '../findings.ts';
import { faultyHits, isAction, type Hit, type Observation } from './observation.ts';

/** Describes the write that should follow a statement's change of persistent fields. */
export function describeMissingWrite({ changes }: Hit): string {
  const fields = changes.filter(({ isPersistent }) => isPersistent).map(({ field }) => field);
  return `call ctx.persist() after it changes ${fields.join(' and ')}`;
}

/**
 * Returns an action of the reference that the faulty call omits. The reference may do more than the lesson requires, so
 * the action must be the one that the table row checks, or the only difference between the two.
 */
export function findMissingAction(observation: Observation): string | undefined {
  const { cause, rows } = observation.failure;
  const deviations = cause?.deviations ?? [];
  const mismatch = rows?.[0]?.mismatch;
  const checkedField = mismatch?.kind === 'state' ? mismatch.field?.split('.')[0] : undefined;
  const relevant = checkedField === undefined ? deviations : deviations.filter(({ field }) => field === checkedField);
  const hits = faultyHits(observation);
  const isOmitted = ({ kind, field, action }: Deviation): boolean =>
    action !== undefined && (kind === 'missing-effect' || !computesField(hits, field));
  if (!relevant.every(isOmitted) || new Set(relevant.map(subjectOf)).size !== 1) return undefined;
  return relevant[0]?.action;
}

/** Whether the call gave the field a wrong value, as opposed to leaving it alone or merely clearing it. */
function computesField(hits: readonly Hit[], field: string | undefined): boolean {
  const write = hits.findLast((hit) => isAction(hit) && hit.changes.some((change) => change.field === field));
  return write !== undefined && write.value !== 'null';
}

/** The same action for several peers counts as one. */
function subjectOf({ field, action = '' }: Deviation): string {
  return field ?? action.replace(/ to \w+$/, '');
}
