import type { Message, Milliseconds, NodeId } from './node.ts';

/**
 * What a faulty server does, as data. Except for `puppet`, the server's own program still runs, and only the messages that leave
 * it change. A faulty server has only its own key, and can't touch links or other servers. Lamport, Shostak & Pease 1982, §1.
 */
export type Behaviour =
  /** Receives everything, and sends nothing. */
  | { readonly do: 'silent' }
  /** Sends to these servers only. */
  | { readonly do: 'selective'; readonly to: readonly NodeId[] }
  /** Sends everything this much later. */
  | { readonly do: 'delay'; readonly byMs: Milliseconds }
  /** Tells these servers one thing, and the others another. */
  | { readonly do: 'equivocate'; readonly to: readonly NodeId[] }
  /** Claims at once to have done whatever it is asked, and makes up the results. */
  | { readonly do: 'forge-ack' }
  /** Votes for everything that it hears of, even where it has only one vote. */
  | { readonly do: 'double-vote' }
  /** Votes like an honest server, and once more in the name of each other server, but with its own signature. */
  | { readonly do: 'impersonate' }
  /** Flips one bit of each message, after signing it. */
  | { readonly do: 'bit-flip' }
  /** Sends its messages again, and forwards those that it receives. */
  | { readonly do: 'replay' }
  /** Does nothing by itself: a script or a search sends in its name anything that it could have signed. */
  | { readonly do: 'puppet' };

/** Who is faulty, and how. Everybody else is correct. */
export type Adversaries = Readonly<Record<NodeId, Behaviour>>;

/**
 * How one lies in a protocol so as to be believed: a message that no parser lets through harms nobody. Each function returns
 * content that is still to be signed, or undefined where there is nothing of the kind to say.
 */
export interface Lies {
  /** The same kind of message with other contents, for a place where one message is all that is due; `heard` is what there is to make it of. */
  readonly contradict?: (message: Message, heard: readonly Message[]) => Message | undefined;
  /** All votes for what this message is about. */
  readonly votesFor?: (message: Message, self: NodeId) => readonly Message[];
  /** Votes, and results to `to`, for what it has not looked at. */
  readonly acknowledge?: (
    message: Message,
    self: NodeId,
  ) => readonly { readonly to?: NodeId; readonly message: Message }[];
  /** The reply that grants what is asked for; what was asked for is not done then. */
  readonly grant?: (request: Message, by: 'forge-ack' | 'double-vote') => unknown;
  /** The message in the name of another server. */
  readonly inNameOf?: (message: Message, other: NodeId) => Message | undefined;
}
