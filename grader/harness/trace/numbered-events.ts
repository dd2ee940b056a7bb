import type { NodeEvent } from '../node/node.ts';
import type { TraceEvent } from './events.ts';

/**
 * Whether reports count and number this event: crashes, restarts, and steps other than starts and write completions.
 */
export function isNumberedEvent(event: TraceEvent): boolean {
  return event.kind === 'step' ? isNumberedNodeEvent(event.event) : event.kind === 'crash' || event.kind === 'restart';
}

export function isNumberedNodeEvent({ kind }: NodeEvent): boolean {
  return kind !== 'start' && kind !== 'durable';
}
