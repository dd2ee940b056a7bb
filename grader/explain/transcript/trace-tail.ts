import type { NodeId } from '../../harness/node/node.ts';
import { isNumberedEvent } from './transcript.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';

/**
 * Returns the last `length` events as a self-contained trace, preceded by the states, disks, stopped nodes and cut
 * links at that point.
 */
export function traceTail(events: readonly TraceEvent[], length: number): readonly TraceEvent[] {
  const [begin, next] = [events[0], events.at(-length)];
  if (events.length <= length || begin?.kind !== 'begin' || !next) return events;
  const before = events.slice(0, -length);
  const states: Record<NodeId, StateCopy> = { ...begin.states };
  const disks: Record<NodeId, StateCopy> = { ...begin.disks };
  const stopped = new Map<NodeId, 'crash' | 'pause'>(Object.entries(begin.after?.stopped ?? {}));
  for (const event of before) {
    if (event.kind === 'step') states[event.node] = event.after;
    if (event.kind === 'restart') states[event.node] = event.state;
    if (event.kind === 'crash') states[event.node] = {};
    if (event.kind === 'written' || event.kind === 'crash') disks[event.node] = event.disk;
    if (event.kind === 'crash' || event.kind === 'pause') stopped.set(event.node, event.kind);
    if (event.kind === 'restart' || event.kind === 'resume') stopped.delete(event.node);
  }
  const { at } = next;
  const links = before.findLast((event) => event.kind === 'links');
  return [
    {
      ...begin,
      at,
      states,
      disks,
      after: {
        events: (begin.after?.events ?? 0) + before.filter(isNumberedEvent).length,
        stopped: Object.fromEntries(stopped),
      },
    },
    ...(links?.cut.length ? [{ ...links, at }] : []),
    ...events.slice(-length),
  ];
}

/** Whether a trace is the end of a longer run, whose earlier events are unknown. */
export function isTail([begin]: readonly TraceEvent[]): boolean {
  return begin?.kind === 'begin' && begin.after !== undefined;
}
