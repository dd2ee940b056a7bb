import type { Lies } from '../../harness/node/behaviour.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import { digest } from '../../harness/signing/simulated-crypto.ts';
import { isPbftMessage, type PbftCommit, type PbftPrepare, type PbftReply, type PbftRequest } from './messages.ts';

/** The result in a Byzantine replica's forged replies. */
export const forgedResult = 'a lie';

/**
 * The messages that a Byzantine PBFT replica can forge. Clients sign their requests, so it can only renumber requests,
 * not invent them.
 */
export const pbftForgeries: Lies = {
  // Returns a message of the same type that conflicts with `message`.
  contradict: (message, received) => {
    if (!isPbftMessage(message)) return undefined;
    switch (message.type) {
      case 'pre-prepare': {
        const other = received.find(
          (one): one is typeof message.request =>
            isPbftMessage(one) && one.type === 'request' && digest(one) !== message.digest,
        );
        return other && { ...message, digest: digest(other), request: other };
      }
      case 'prepare':
      case 'commit':
        return { ...message, digest: digest(['another request', message.digest]) };
      case 'reply':
        return { ...message, result: forgedResult };
      default:
        return undefined;
    }
  },
  votesFor,
  // Votes for the message without checking it, and sends the client a made-up result.
  acknowledge: (message, self) => {
    const request = isPbftMessage(message)
      ? message.type === 'pre-prepare'
        ? message.request
        : message.type === 'request'
          ? message
          : undefined
      : undefined;
    return [
      ...votesFor(message, self).map((vote) => ({ message: vote })),
      ...(request ? [{ to: request.client, message: forgedReply(request, self) }] : []),
    ];
  },
  // Claims that another replica sent the message.
  inNameOf: (message, other) => ('replica' in message ? ({ ...message, replica: other } as Message) : undefined),
};

function votesFor(message: Message, self: NodeId): readonly Message[] {
  if (
    !isPbftMessage(message) ||
    (message.type !== 'pre-prepare' && message.type !== 'prepare' && message.type !== 'commit')
  )
    return [];
  const { view, seq, digest } = message;
  const vote = { view, seq, digest, replica: self };
  return [{ type: 'prepare', ...vote } satisfies PbftPrepare, { type: 'commit', ...vote } satisfies PbftCommit];
}

function forgedReply({ timestamp, client }: PbftRequest, self: NodeId): PbftReply {
  return { type: 'reply', view: 0, timestamp, client, replica: self, result: forgedResult };
}
