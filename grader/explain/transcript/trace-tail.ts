import { encode, type Json } from '../../harness/kernel/json.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { isNumberedEvent, type StateCopy, type TraceEvent } from '../../harness/trace/events.ts';

/** A failure includes at most this many trace events, taken from the end of the run. */
const TRACE_EVENTS_MAX = 600;
/** Each step holds two whole states, so large states shorten the trace further, to about this many characters. */
const TRACE_LENGTH_MAX = 3_000_000;
/** The smaller limit for a long run that is not the counterexample. Its trace is copied, drawn and saved all the same. */
export const BRIEF_TRACE_LENGTH_MAX = 300_000;
const TRACE_EVENTS_MIN = 10;
/** A trace's length is estimated from this many of its last events. */
const SAMPLED_EVENTS = 30;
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

/** Encodes a short run in full, because diagnosis reads whole traces, and about `tailLength` characters of a long one. */
export function encodeTraceTail(events: readonly TraceEvent[], tailLength = TRACE_LENGTH_MAX): Json {
  const eventLength = JSON.stringify(encode(events.slice(-SAMPLED_EVENTS))).length / SAMPLED_EVENTS;
  const countFitting = (length: number): number =>
    Math.min(TRACE_EVENTS_MAX, Math.max(TRACE_EVENTS_MIN, Math.floor(length / eventLength)));
  return encode(events.length <= countFitting(TRACE_LENGTH_MAX) ? events : traceTail(events, countFitting(tailLength)));
}
