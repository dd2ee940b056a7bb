import type { LabEvent, RunTrace, Sent, Stack } from '../lab.ts';
import type { Carried, MessageKind, ReplicatedLog } from '../replicated-log.ts';
import type { Milliseconds } from '../../../harness/node/node.ts';
import { multiPaxosClassifier } from '../../multi-paxos/message-classifier.ts';
import { raftClassifier } from '../../raft/message-classifier.ts';

export const messageClassifiers: Readonly<Record<Stack, ReplicatedLog>> = {
  raft: raftClassifier,
  'multi-paxos': multiPaxosClassifier,
};

/** A sent message, classified by the grader's `ReplicatedLog` adapter. */
export interface ParsedMessage {
  readonly sent: Sent;
  readonly kind: MessageKind;
  /** The log entries in the message. */
  readonly carried: readonly Carried[];
  /** The term or ballot, if the message requests votes or promises. */
  readonly attempt: unknown;
  /** Index in the trace's events. */
  readonly index: number;
}

/** A half-open range of event indexes. */
export interface EventRange {
  readonly from: number;
  readonly to: number;
}

/** A run's trace with its messages classified and its two phases located: steady state and leader change. */
export interface ParsedTrace {
  readonly trace: RunTrace;
  readonly messages: readonly ParsedMessage[];
  /** From the first client request until the leader stops receiving messages. */
  readonly steady: EventRange;
  /** From the crash through the first successful reply for an entry submitted after it. */
  readonly change: EventRange;
  readonly crashedAt: Milliseconds;
}

export function parseLabTrace(trace: RunTrace): ParsedTrace {
  const { events, spec } = trace;
  const adapter = messageClassifiers[spec.stack];
  const messages = events.flatMap((sent, index): ParsedMessage[] =>
    sent.kind === 'sent'
      ? [
          {
            sent,
            index,
            kind: adapter.kindOf(sent),
            carried: adapter.entriesIn(sent),
            attempt: adapter.attemptIn(sent),
          },
        ]
      : [],
  );
  const firstRequest = findIndexOrEnd(events, ({ kind }) => kind === 'asked');
  const leaderStopsReceiving = findIndexOrEnd(events, ({ kind }) => kind === 'deafened');
  const crash = findIndexOrEnd(events, ({ kind }) => kind === 'crashed');
  return {
    trace,
    messages,
    steady: { from: firstRequest, to: leaderStopsReceiving },
    change: { from: crash, to: endOfChange(events, crash) },
    crashedAt: events[crash]?.at ?? 0,
  };
}

/** Returns the index just past the first successful reply for an entry submitted after the crash. */
function endOfChange(events: readonly LabEvent[], crash: number): number {
  const earlierEntries = new Set<number>();
  for (const event of events.slice(0, crash)) if (event.kind === 'asked') earlierEntries.add(event.entry);
  return (
    findIndexOrEnd(events, (event) => event.kind === 'answered' && event.ok && !earlierEntries.has(event.entry)) + 1
  );
}

function findIndexOrEnd(events: readonly LabEvent[], predicate: (event: LabEvent) => boolean): number {
  const index = events.findIndex(predicate);
  return index < 0 ? events.length : index;
}
