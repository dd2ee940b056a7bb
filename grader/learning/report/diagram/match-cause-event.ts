import type { CondensedEvent } from '../../../explain/transcript/condense-trace.ts';
import type { Cause } from '../../../grading/results/model.ts';

/**
 * Finds the faulty call's event by its display text, for a failure that has no `faultyEvent`. Returns undefined
 * if the match is ambiguous.
 *
 * The cause comes from a rerun in which the reference solution handled some calls, so numbers in messages may differ.
 * If no text matches exactly, the coarser `eventKey` is used. Ties are broken by which state fields the call changed
 * (`deviations`).
 */
export function matchCauseEvent(
  events: readonly CondensedEvent[],
  { node, event, eventKey, deviations = [] }: Cause,
): CondensedEvent | undefined {
  if (event === undefined) return undefined;
  const nodeEvents = events.filter((entry) => entry.number !== undefined && entry.nodes[0] === node);
  const exactMatches = nodeEvents.filter(({ text }) => text === event);
  const candidates =
    exactMatches.length > 0
      ? exactMatches
      : nodeEvents.filter((entry) => eventKey !== undefined && entry.eventKey === eventKey);
  if (candidates.length < 2) return candidates[0];
  const matches = candidates.filter((entry) =>
    deviations.every(
      ({ field, changed }) =>
        field === undefined || changed === undefined || (entry.changed ?? []).includes(field) === changed,
    ),
  );
  return matches.length === 1 ? matches[0] : undefined;
}
