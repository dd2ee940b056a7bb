import { conditionHolds, type Condition } from '../cluster/condition.ts';
import type { Situation } from '../cluster/scenario.ts';
import type { TraceEvent } from '../trace/events.ts';

/** A predicate on one event, or a condition on a node's state after one of its steps. */
type Milestone = ((event: TraceEvent) => boolean) | Condition;

/** The situation in which a run has an event for each milestone, in this order. Other events may come between them. */
export function inOrder(text: string, ...milestones: readonly Milestone[]): Situation {
  return {
    text,
    isReached(events) {
      let reached = 0;
      for (const event of events) {
        const next = milestones[reached];
        if (next && matches(next, event)) reached++;
      }
      return reached === milestones.length;
    },
  };
}

function matches(milestone: Milestone, event: TraceEvent): boolean {
  if (typeof milestone === 'function') return milestone(event);
  return event.kind === 'step' && event.node === milestone.node && conditionHolds(milestone, event.after);
}
