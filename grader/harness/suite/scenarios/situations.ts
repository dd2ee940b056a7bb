import type { Situation } from '../../cluster/scenario.ts';
import type { NodeId } from '../../node/node.ts';
import type { TraceEvent } from '../../trace/events.ts';

type FieldOf<Event> = Event extends unknown ? keyof Event : never;

/** Some of an event's fields, at any depth. `isWriting` is whether its node's disk write has begun and not ended. */
type EventPattern = Readonly<Partial<Record<FieldOf<TraceEvent> | 'isWriting', unknown>>>;

type Milestone = EventPattern | ((event: TraceEvent) => boolean);

/** The situation in which a run has an event for each milestone, in this order. Other events may come between them. */
export function inOrder(text: string, ...milestones: readonly Milestone[]): Situation {
  return {
    text,
    isReached(events) {
      const writing = new Set<NodeId>();
      let reached = 0;
      for (const event of events) {
        const next = milestones[reached];
        if (!next) break;
        const isWriting = 'node' in event && writing.has(event.node);
        if (typeof next === 'function' ? next(event) : matches({ isWriting, ...event }, next)) reached++;
        if (event.kind === 'leave' && event.departure.kind === 'persist') writing.add(event.node);
        if (event.kind === 'written' || event.kind === 'crash') writing.delete(event.node);
      }
      return reached === milestones.length;
    },
  };
}

function matches(value: unknown, pattern: unknown): boolean {
  if (typeof pattern !== 'object' || pattern === null) return value === pattern;
  return Object.entries(pattern).every(([name, part]) =>
    matches((value as Record<string, unknown> | null | undefined)?.[name], part),
  );
}
