import type { Lies } from '../node/behaviour.ts';
import type { LiesAtHand } from './shell-part.ts';
import type { Message, NodeId } from '../node/node.ts';
import { simulatedSigner } from '../signing/simulated.ts';
import { flipBit } from './bit-flip.ts';

/** The protocol-specific information needed to forge messages for a Byzantine server. */
export interface ForgeryOptions {
  /** Functions that forge this protocol's messages. */
  readonly lies?: Lies;
  /** Set if the protocol signs its messages. */
  readonly isSigned?: true;
}

export interface MessageForger extends LiesAtHand {
  /** Forges a vote that names `other` as the voter but carries this server's signature. */
  inNameOf(message: Message, other: NodeId): Message | undefined;
}

/**
 * Binds a protocol's forging functions to the server `self`. They produce conflicting messages (`contradict`), extra
 * votes (`votesFor`), false acknowledgements (`acknowledge`) and false positive replies (`grant`). If the protocol uses
 * signatures, forged messages are signed with that server's key.
 */
export function createForger(
  { lies = {}, isSigned }: ForgeryOptions,
  self: NodeId,
  received: readonly Message[],
): MessageForger {
  const sign = (content: Message): Message => (isSigned ? simulatedSigner(self).sign(content) : content);
  const signIfDefined = (content: Message | undefined): Message | undefined => content && sign(content);
  return {
    contradict: (message) => {
      const other = lies.contradict?.(message, received);
      return other && ('signature' in message ? sign(other) : other);
    },
    votesFor: (message) => (lies.votesFor?.(message, self) ?? []).map(sign),
    acknowledge: (message) =>
      (lies.acknowledge?.(message, self) ?? []).map((ack) => ({ ...ack, message: sign(ack.message) })),
    grant: (request, behaviour) => lies.grant?.(request, behaviour),
    flip: (message, nth) => flipBit(message, nth),
    inNameOf: (message, other) => signIfDefined(lies.inNameOf?.(message, other)),
  };
}
