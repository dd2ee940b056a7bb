import type { RunEnding } from '../../harness/suite/outcome.ts';
import type { DiagramEnding } from '../../harness/diagram/diagram.ts';
import type { DrawnRun } from '../../harness/diagram/draw-run.ts';
import type { ValueNames } from '../../harness/diagram/value-names.ts';
import { describeDifference } from '../views/difference.ts';
import { readableText } from '../views/readable-text.ts';

/** Describes the failure that ends a drawn run, in the notation of a result's summary and with the diagram's value names. */
export function diagramEndingOf(
  ending: RunEnding,
  { firstRow, moments, lastRowByNode }: DrawnRun,
  { rename }: ValueNames,
): DiagramEnding {
  const { summary, rule, nodes, isEvent, offendingEntry } = ending;
  const { got, expected } = describeDifference(ending);
  const lastRow = firstRow + moments.length - 1;
  return {
    summary: rename(readableText(summary)),
    ...(rule && { rule: `${rule.name} (${rule.id}), ${rule.source}` }),
    ...(got !== undefined && { got: rename(got) }),
    ...(expected !== undefined && { expected: rename(expected) }),
    ...(offendingEntry && { offendingEntry }),
    isEvent,
    causes: [...new Set([lastRow, ...nodes.flatMap((node) => lastRowByNode.get(node) ?? [])])],
  };
}
