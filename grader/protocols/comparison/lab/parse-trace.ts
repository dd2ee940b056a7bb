import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { Milliseconds } from '../../../harness/node/node.ts';
import { multiPaxosClassifier } from '../../multi-paxos/message-classifier.ts';
import { raftClassifier } from '../../raft/message-classifier.ts';
import { locatePhases, type EventRange } from '../helpers/locate-phases.ts';
import type { RunTrace, Sent, Stack } from '../lab.ts';
import type { Carried, MessageKind, ReplicatedLog } from '../replicated-log.ts';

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
  const { steady, change } = locatePhases(events);
  return { trace, messages, steady, change, crashedAt: events[change.from]?.at ?? 0 };
}

/** The runs simulated for the submission, keyed by `specKey`. */
export type CompletedRuns = ReadonlyMap<string, ParsedTrace>;

export const specKey = (spec: unknown): string => canonicalText(spec);
