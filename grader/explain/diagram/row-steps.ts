import type { DiagramRow } from './diagram.ts';

/**
 * Consecutive steps of one node. Step 0 handles the event with the number `event`. A completed write has no number, so
 * step n is the node's nth one since that event.
 */
export interface StepRange {
  readonly event: number;
  readonly first: number;
  readonly last: number;
}

/** Returns the steps that each row shows. Undefined for a row without steps, or before its node's first numbered event. */
export function stepsOfRows(rows: readonly DiagramRow[]): readonly (StepRange | undefined)[] {
  const latest = new Map<number | undefined, StepRange>();
  return rows.map(({ node, number, writeCount = 0 }) => {
    const before = writeCount > 0 ? latest.get(node) : undefined;
    const steps =
      number === undefined
        ? before && { event: before.event, first: before.last + 1, last: before.last + writeCount }
        : { event: number, first: 0, last: writeCount };
    if (steps) latest.set(node, steps);
    return steps;
  });
}
