import type { RunEnding } from '../../harness/suite/outcome.ts';
import type { DiagramEnding } from '../../results/diagram.ts';
import type { DrawnRun } from './draw-run.ts';
import type { ValueNames } from './value-names.ts';

/** Describes the failure that ends a drawn run, with the diagram's value names. */
export function diagramEndingOf(
  { summary, rule, got, expected, nodes, isEvent }: RunEnding,
  { firstRow, moments, lastRowByNode }: DrawnRun,
  { rename }: ValueNames,
): DiagramEnding {
  const lastRow = firstRow + moments.length - 1;
  return {
    summary: rename(summary),
    ...(rule && { rule: `${rule.name} (${rule.id}), ${rule.source}` }),
    ...(got !== undefined && { got: rename(got) }),
    ...(expected !== undefined && { expected: rename(expected) }),
    isEvent,
    causes: [...new Set([lastRow, ...nodes.flatMap((node) => lastRowByNode.get(node) ?? [])])],
  };
}
