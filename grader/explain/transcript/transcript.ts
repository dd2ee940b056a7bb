import type { Milliseconds } from '../../harness/node/node.ts';
import { formatChange } from '../../harness/protocol/state-change.ts';
import { isNumberedEvent, type TraceEvent } from '../../harness/trace/events.ts';
import { describeDisk } from './describe.ts';
import { describeAdversaries, descriptionOf, rawChangesOf } from './describe-event.ts';

export interface TranscriptEntry {
  /** The event's number in reports, if it has one. */
  readonly number?: number;
  readonly at: Milliseconds;
  readonly text: string;
  /** Detail lines, such as the state changes. */
  readonly more: readonly string[];
}

/** Describes every event of a trace in full. */
export function transcriptOf(events: readonly TraceEvent[]): readonly TranscriptEntry[] {
  let number = 0;
  return events.flatMap((event) => {
    const [text, ...more] = linesOf(event);
    return text === undefined ? [] : { ...(isNumberedEvent(event) && { number: ++number }), at: event.at, text, more };
  });
}

function linesOf(event: TraceEvent): readonly string[] {
  if (event.kind === 'begin') return describeBeginning(event);
  const { headline, changes = [], prints = [] } = descriptionOf(event);
  if (event.kind !== 'step') return [headline];
  const allChanges = [...changes, ...rawChangesOf(event, changes)];
  return [headline, ...allChanges.map((change) => formatChange(event.node, change)), ...prints];
}

export function describeBeginning(event: Extract<TraceEvent, { kind: 'begin' }>): readonly string[] {
  return [
    ...Object.entries(event.disks).map(([node, disk]) => `${node} begins with ${describeDisk(disk)}`),
    ...describeAdversaries(event),
  ];
}
