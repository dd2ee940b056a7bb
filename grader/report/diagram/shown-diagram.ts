import type { Diagram } from '../../harness/diagram/diagram.ts';
import type { TaskResult } from '../../results/model.ts';

/** Returns a result's diagram as the learner sees it. A planned failure marks its event, and leaves the cause to the hints. */
export function shownDiagram(diagram: Diagram, { isPlannedFailure }: Pick<TaskResult, 'isPlannedFailure'>): Diagram {
  const { fault } = diagram;
  return isPlannedFailure && fault ? { ...diagram, fault: { moment: fault.moment } } : diagram;
}
