import type { Diagram } from '../../../explain/diagram/diagram.ts';
import type { TaskResult } from '../../../grading/results/model.ts';

/** Returns a result's diagram as the learner sees it. A planned failure marks its event, and leaves the cause to the hints. */
export function shownDiagram(diagram: Diagram, { isPlannedFailure }: Pick<TaskResult, 'isPlannedFailure'>): Diagram {
  const { fault } = diagram;
  return isPlannedFailure && fault ? { ...diagram, fault: { row: fault.row } } : diagram;
}
