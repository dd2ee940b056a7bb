import type { Message, Milliseconds, NodeId } from './node.ts';

/**
 * The behaviour of a Byzantine server, as data. Except for `puppet`, the server's program still runs and only its
 * outgoing messages change. It has only its own signing key and can't tamper with links or other servers. Lamport,
 * Shostak & Pease 1982, §1.
 */
export type Behaviour =
  /** Receives everything, and sends nothing. */
  | { readonly do: 'silent' }
  /** Sends to these servers only. */
  | { readonly do: 'selective'; readonly to: readonly NodeId[] }
  /** Delays every outgoing message by `byMs`. */
  | { readonly do: 'delay'; readonly byMs: Milliseconds }
  /** Sends the servers in `to` messages that conflict with those it sends to the others. */
  | { readonly do: 'equivocate'; readonly to: readonly NodeId[] }
  /** Acknowledges every request immediately without executing it, and fabricates the results. */
  | { readonly do: 'forge-ack' }
  /** Votes for every proposal that it sees, even conflicting ones. */
  | { readonly do: 'double-vote' }
  /** Votes like an honest server, and once more in the name of each other server, but with its own signature. */
  | { readonly do: 'impersonate' }
  /** Flips one bit of each message, after signing it. */
  | { readonly do: 'bit-flip' }
  /** Sends its messages again, and forwards those that it receives. */
  | { readonly do: 'replay' }
  /** Runs no program. A scenario or the model checker sends, on its behalf, any message that it could have signed. */
  | { readonly do: 'puppet' };

/** Seeds pick from this list by position, so changing it changes their runs. */
export const behaviourKinds = [
  'silent',
  'selective',
  'delay',
  'equivocate',
  'forge-ack',
  'double-vote',
  'impersonate',
  'bit-flip',
  'replay',
  'puppet',
] as const satisfies readonly Behaviour['do'][];

/** The behaviour of each Byzantine node. Nodes that are not listed are correct. */
export type Adversaries = Readonly<Record<NodeId, Behaviour>>;

/**
 * Protocol-specific ways to forge well-formed messages; malformed ones would simply be ignored. Each function returns
 * unsigned content, or nothing if it doesn't apply to the message.
 */
export interface Lies {
  /** Returns a message of the same kind that conflicts with `message`, possibly built from `received` ones. */
  readonly contradict?: (message: Message, received: readonly Message[]) => Message | undefined;
  /** Returns every vote that `self` could cast on the subject of `message`. */
  readonly votesFor?: (message: Message, self: NodeId) => readonly Message[];
  /**
   * Returns false acknowledgements of `message`, such as votes or invented results. Each goes to its `to`, or to all
   * peers if `to` is absent.
   */
  readonly acknowledge?: (
    message: Message,
    self: NodeId,
  ) => readonly { readonly to?: NodeId; readonly message: Message }[];
  /** Returns a reply that grants the request. The request itself is not executed. */
  readonly grant?: (request: Message, by: 'forge-ack' | 'double-vote') => unknown;
  /** Returns the message with `other` as its claimed author. */
  readonly inNameOf?: (message: Message, other: NodeId) => Message | undefined;
}
