import type { Message } from '../../harness/node/node.ts';
import { findInPresentations } from '../../harness/protocol/registry.ts';
import type { ReceivedVote, DigestNamer } from '../../harness/protocol/diagram-adapter.ts';
import { describeMessage, describeReply } from '../../harness/transcript/describe.ts';
import { describeTimer } from '../../harness/transcript/narrate.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';

/**
 * Returns a function that maps a digest to a readable name if the trace reveals its value, and abbreviates it
 * otherwise.
 */
export function collectDigestNames(events: readonly TraceEvent[]): DigestNamer {
  const names = new Map<string, string>();
  for (const event of events) {
    // Look at sent and received messages. In a `leave` event, a node emits the effect in `departure`.
    const message =
      event.kind === 'leave' && event.departure.kind === 'send'
        ? event.departure.message
        : event.kind === 'step' && event.event.kind === 'message'
          ? event.event.message
          : undefined;
    const digestAndName = message && findInPresentations(({ diagram }) => diagram.explains?.(message));
    if (digestAndName) names.set(...digestAndName);
  }
  return (digest) => (digest === null ? 'nil' : (names.get(digest) ?? digest.slice(0, 6)));
}

/** Returns a short label for a message's arrow. */
export function labelOf(message: Message, nameOf: DigestNamer): string {
  // Drop the client suffix, because the arrow already shows the sender.
  return (
    findInPresentations(({ diagram }) => diagram.label?.(message, nameOf)) ??
    describeMessage(message).replace(/ \(C\d+, request \d+\)$/, '')
  );
}

export function replyLabelOf(request: Message, reply: unknown): string {
  return findInPresentations(({ diagram }) => diagram.replyLabel?.(request, reply)) ?? describeReply(request, reply);
}

export function timerLabelOf(node: string, timer: string): string {
  return describeTimer(node, timer)
    .slice(node.length)
    .replace(/^: its (.*) fires$/, '$1')
    .replace(/^'s /, '')
    .trim();
}

/** Returns the vote that a message carries, if its protocol's diagram tallies votes. */
export function voteIn(message: Message, nameOf: DigestNamer): ReceivedVote | undefined {
  return findInPresentations(({ diagram }) => diagram.vote?.(message, nameOf));
}

/** Returns the vote that a reply represents, if it accepts a proposal. */
export function acceptanceIn(reply: unknown, from: string): ReceivedVote | undefined {
  return findInPresentations(({ diagram }) => diagram.acceptance?.(reply, from));
}
