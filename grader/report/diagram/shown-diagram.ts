import type { Diagram } from '../../harness/diagram/diagram.ts';
// oxlint-disable-next-line no-restricted-imports -- Stored results may have older diagrams.
import { upgradeRow } from '../../legacy/diagram-row.ts';
import type { TaskResult } from '../../results/model.ts';

/** Returns a result's diagram as the learner sees it. A planned failure marks its event, and leaves the cause to the hints. */
export function shownDiagram(diagram: Diagram, { isPlannedFailure }: Pick<TaskResult, 'isPlannedFailure'>): Diagram {
  const { moments, nodes, fault } = diagram;
  return {
    ...diagram,
    moments: moments.map((row) => (row.opening ? row : upgradeRow(row, nodes))),
    ...(isPlannedFailure && fault && { fault: { moment: fault.moment } }),
  };
}
