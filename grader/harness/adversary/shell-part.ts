import type { Behaviour } from '../node/behaviour.ts';
import type { Message, NodeId } from '../node/node.ts';

export interface Addressed {
  readonly to: NodeId;
  readonly message: Message;
}

/**
 * Forges messages of the node's protocol. Where a signature is needed, it uses the faulty server's key, the only one
 * available.
 */
export interface LiesAtHand {
  /** Returns a conflicting message of the same type, or undefined if the protocol defines none. */
  contradict(message: Message): Message | undefined;
  /**
   * Returns the votes to broadcast for the subject of `message`. Empty if the protocol votes through replies or doesn't
   * vote on this message.
   */
  votesFor(message: Message): readonly Message[];
  /** Returns false acknowledgements of `message`. Each goes to its `to`, or to all peers if `to` is absent. */
  acknowledge(message: Message): readonly { readonly to?: NodeId; readonly message: Message }[];
  /**
   * Returns a reply that grants the requested vote or promise (`double-vote`) or falsely reports success (`forge-ack`).
   * Undefined for other kinds of request.
   */
  grant(request: Message, by: 'double-vote' | 'forge-ack'): unknown;
  /** Flips one bit in the `nth` value of a message or reply (`nth` wraps around). The result is not signed again. */
  flip<T extends object>(message: T, nth: number): T;
}

/** The context passed to each `ShellPart` function. Unrelated to PBFT's views. */
export interface View {
  /** The faulty server. */
  readonly self: NodeId;
  readonly peers: readonly NodeId[];
  /** Under `bit-flip`, a running count of the messages and replies handled so far. */
  readonly count: number;
  readonly lies: LiesAtHand;
}

/**
 * The strategy of a Byzantine wrapper (a "shell"). The server's correct program runs inside the wrapper, and these
 * functions decide which of its output reaches the network.
 */
export interface ShellPart {
  /**
   * Returns the messages to send to `out.to` instead of `out.message`: none, the original, a different one, or several.
   */
  sends(behaviour: Behaviour, out: Addressed, view: View): readonly Message[];
  /** Returns the replies to send instead of `out.reply`: zero or one. */
  replies(behaviour: Behaviour, out: { readonly to: NodeId; readonly reply: unknown }, view: View): readonly unknown[];
  /**
   * Handles an incoming message. In the result, `says` lists extra messages for the wrapper to send. If `grants` is
   * set, it is sent as the reply and the wrapped program never sees the message.
   */
  hears(behaviour: Behaviour, heard: { readonly from: NodeId; readonly message: Message }, view: View): Heard;
}

/** The reaction to an incoming message: extra messages to send (`says`) and a forged reply (`grants`). */
export interface Heard {
  readonly says: readonly Addressed[];
  readonly grants?: unknown;
}
