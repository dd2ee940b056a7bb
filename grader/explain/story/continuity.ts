import type { TraceEvent } from '../../harness/trace/events.ts';
import { changesOf } from '../transcript/describe-event.ts';
import type { Timeline } from './timeline.ts';

const COUNTERPARTS = { crash: 'restart', pause: 'resume', restart: 'crash', resume: 'pause' } as const;

/**
 * Returns the events without which the `told` ones would be impossible: the restart after a crash, the
 * crash before a restart, and likewise for pauses. A restart comes with what the node's code did in it.
 */
export function missingTransitions(timeline: Timeline, told: readonly TraceEvent[]): readonly TraceEvent[] {
  const events = new Set(told);
  // The loop also visits the events that it adds.
  for (const event of events) {
    if (!('node' in event)) continue;
    const at = timeline.positionOf(event);
    const isOwn =
      (kind: TraceEvent['kind']) =>
      (other: TraceEvent): boolean =>
        other.kind === kind && 'node' in other && other.node === event.node;
    const previous = (kind: TraceEvent['kind']): TraceEvent | undefined =>
      timeline.events.slice(0, at).findLast(isOwn(kind));
    const next = (kind: TraceEvent['kind']): TraceEvent | undefined => timeline.events.slice(at).find(isOwn(kind));
    const needed = [
      (event.kind === 'crash' || event.kind === 'pause') && next(COUNTERPARTS[event.kind]),
      (event.kind === 'restart' || event.kind === 'resume') && previous(COUNTERPARTS[event.kind]),
      event.kind === 'restart' && ifEventfulStart(next('step')),
      isStart(event) && previous('restart'),
    ];
    for (const other of needed) if (other) events.add(other);
  }
  return [...events].filter((event) => !told.includes(event));
}

function isStart(event: TraceEvent): boolean {
  return event.kind === 'step' && event.event.kind === 'start';
}

function ifEventfulStart(event: TraceEvent | undefined): TraceEvent | undefined {
  return event?.kind === 'step' && isStart(event) && changesOf(event).length > 0 ? event : undefined;
}
