import type { Lies } from '../node/behaviour.ts';
import type { LiesAtHand } from './shell-part.ts';
import type { Message, NodeId } from '../node/node.ts';
import { simulatedSigner } from '../signing/simulated.ts';
import { bitFlipped } from './bit-flip.ts';

/** What a shell needs of the protocol. */
export interface ShellLore {
  /** How one lies in it. */
  readonly lies?: Lies;
  /** Whether messages are signed in it. */
  readonly isSigned?: true;
}

export interface OwnLies extends LiesAtHand {
  /** A vote in the name of another server, under this one's signature. */
  inNameOf(message: Message, other: NodeId): Message | undefined;
}

/** A protocol's lies as one server can tell them: signed by itself, where the protocol signs. */
export function liesAtHand({ lies = {}, isSigned }: ShellLore, self: NodeId, heard: readonly Message[]): OwnLies {
  const signed = (content: Message): Message => (isSigned ? simulatedSigner(self).sign(content) : content);
  const orNone = (content: Message | undefined): Message | undefined => content && signed(content);
  return {
    contradict: (message) => {
      const other = lies.contradict?.(message, heard);
      return other && ('signature' in message ? signed(other) : other);
    },
    votesFor: (message) => (lies.votesFor?.(message, self) ?? []).map(signed),
    acknowledge: (message) =>
      (lies.acknowledge?.(message, self) ?? []).map((word) => ({ ...word, message: signed(word.message) })),
    grant: (request, by) => lies.grant?.(request, by),
    flip: (message, nth) => bitFlipped(message, nth),
    inNameOf: (message, other) => orNone(lies.inNameOf?.(message, other)),
  };
}
