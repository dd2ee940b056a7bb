import type { Message } from '../../harness/node/node.ts';
import { told } from '../../harness/protocol/known.ts';
import type { HeardVote, NameOf } from '../../harness/protocol/look.ts';
import { describeMessage, describeReply } from '../../harness/telling/describe.ts';
import { describeTimer } from '../../harness/telling/narrate.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';

/** Names for what messages tell by digest only, as far as the run has shown what is behind it. */
export function namesIn(events: readonly TraceEvent[]): NameOf {
  const names = new Map<string, string>();
  for (const event of events) {
    const message =
      event.kind === 'leave' && event.departure.kind === 'send'
        ? event.departure.message
        : event.kind === 'step' && event.event.kind === 'message'
          ? event.event.message
          : undefined;
    const explained = message && told(({ look }) => look.explains?.(message));
    if (explained) names.set(...explained);
  }
  return (digest) => (digest === null ? 'nil' : (names.get(digest) ?? digest.slice(0, 6)));
}

/** A message in a few words, to stand beside its arrow; the transcript has it in full. */
export function labelOf(message: Message, nameOf: NameOf): string {
  // Whose request it is, its arrow says.
  return (
    told(({ look }) => look.label?.(message, nameOf)) ?? describeMessage(message).replace(/ \(C\d+, request \d+\)$/, '')
  );
}

export function replyLabelOf(request: Message, reply: unknown): string {
  return told(({ look }) => look.replyLabel?.(request, reply)) ?? describeReply(request, reply);
}

export function timerLabelOf(node: string, timer: string): string {
  return describeTimer(node, timer)
    .slice(node.length)
    .replace(/^: its (.*) fires$/, '$1')
    .replace(/^'s /, '')
    .trim();
}

export function voteIn(message: Message, nameOf: NameOf): HeardVote | undefined {
  return told(({ look }) => look.vote?.(message, nameOf));
}

export function acceptanceIn(reply: unknown, from: string): HeardVote | undefined {
  return told(({ look }) => look.acceptance?.(reply, from));
}
