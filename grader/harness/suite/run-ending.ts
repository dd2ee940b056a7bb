import type { Run } from '../cluster/simulation.ts';
import type { RunEnding } from './outcome.ts';

/** Describes the violation or error that ended a run, or returns undefined if there was neither. */
export function endingOf({ broken, error }: Pick<Run, 'broken' | 'error'>): RunEnding | undefined {
  if (error) return { summary: error.fault.summary, nodes: [error.node], isEvent: false };
  if (!broken) return undefined;
  const { rule, violation, isInvariant } = broken;
  const { got, expected, nodes } = violation;
  return {
    summary: `${violation.summary}.`,
    rule,
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
    nodes,
    isEvent: isInvariant,
  };
}
