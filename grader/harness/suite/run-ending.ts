import type { Run } from '../cluster/simulation.ts';
import { endSentence } from '../../base/text/end-sentence.ts';
import { explainStall } from '../../explain/explain-stall.ts';
import type { RunEnding } from './outcome.ts';

/** Describes the violation or error that ended a run, or returns undefined if there was neither. */
export function endingOf({ trace, broken, error }: Pick<Run, 'trace' | 'broken' | 'error'>): RunEnding | undefined {
  if (error) return { summary: error.fault.summary, nodes: [error.node], isEvent: false };
  if (!broken) return undefined;
  const { rule, violation, isInvariant } = broken;
  const { got, expected, nodes, offendingEntry } = violation;
  const stall = explainStall({ trace, broken });
  return {
    summary: endSentence(violation.summary),
    rule,
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
    nodes,
    ...(offendingEntry && { offendingEntry }),
    isEvent: isInvariant,
    ...(stall && { stall }),
  };
}
