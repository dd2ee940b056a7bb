import type { Message } from '../node/node.ts';
import { findInPresentations } from '../protocol/registry.ts';
import type { ReceivedVote, DigestNamer, MessageToken } from '../protocol/diagram-adapter.ts';
import { describeMessage, describeReply } from '../transcript/describe.ts';
import { describeTimer } from '../transcript/narrate.ts';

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

export function tokenOf(message: Message, nameOf: DigestNamer): MessageToken {
  const token = findInPresentations(({ diagram }) => diagram.token?.(message, nameOf), message);
  return token ?? { kind: 'signal', text: message.type };
}

export function replyTokenOf(request: Message, reply: unknown): MessageToken {
  const token = findInPresentations(({ diagram }) => diagram.replyToken?.(request, reply), request);
  return token ?? { kind: 'signal', text: 'reply' };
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
  return findInPresentations(({ diagram }) => diagram.vote?.(message, nameOf), message);
}

/** Returns the vote that a reply represents, if it accepts a proposal. */
export function acceptanceIn(request: Message, reply: unknown, from: string): ReceivedVote | undefined {
  return findInPresentations(({ diagram }) => diagram.acceptance?.(reply, from), request);
}
