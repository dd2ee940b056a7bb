import type { NodeId, RequestId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';

/**
 * A proposal number. Ballots are totally ordered, and each is used once, by one proposer. A ballot is either a round
 * and a proposer id (as a tuple or an object), ordered by round and then by id, or an integer that encodes both. Paxos
 * Made Simple §2.2.
 */
export type Ballot = number | readonly [round: number, id: NodeId] | { readonly round: number; readonly id: NodeId };

/** State of an acceptor: S1, S2, ... Paxos Made Simple §2.2. */
export interface AcceptorState {
  // Persistent: on disk as of the last finished persist().

  /** The highest ballot promised or accepted. Initially null. */
  promised: Ballot | null;
  /** The last accepted ballot and its value. Both are initially null. */
  acceptedN: Ballot | null;
  acceptedV: Plain;

  /** Any extra state you need; lost in a crash. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/** A promise as stored by the proposer. */
export interface Promised {
  /** The acceptor. */
  readonly from: NodeId;
  /** The acceptor's last accepted ballot and value when it promised. Both are null if it had accepted nothing. */
  readonly acceptedN: Ballot | null;
  readonly acceptedV: Plain;
}

/** State of a proposer (C1, C2, ...), which is also a learner. */
export interface ProposerState {
  // Persistent.

  /** The highest ballot that this proposer has used or seen. Initially null. */
  lastBallot: Ballot | null;

  // Volatile: lost in a crash.

  /** The value to propose, or null if there is none. Wrapped in `{v}` because null is a valid value. */
  proposal: { readonly v: Plain } | null;
  /** The ballot in progress, or null. */
  ballot: Ballot | null;
  /** The promises for `ballot`, by acceptor. */
  promises: Record<NodeId, Promised>;
  /** The acceptances received. Task 12 may store any plain data here. */
  votes: Record<string, unknown>;
  /** The chosen value, wrapped in `{v}`. Null until it is learned. */
  chosen: { readonly v: Plain } | null;
  /** The client request to answer once a value is chosen. */
  request: RequestId | null;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/** The persistent fields: `lastBallot` for a proposer, the others for an acceptor. */
export const paxosDurableFields = ['promised', 'acceptedN', 'acceptedV', 'lastBallot'] as const;

export function freshAcceptor(): AcceptorState {
  return { promised: null, acceptedN: null, acceptedV: null, own: {} };
}

export function freshProposer(): ProposerState {
  return {
    lastBallot: null,
    proposal: null,
    ballot: null,
    promises: {},
    votes: {},
    chosen: null,
    request: null,
    own: {},
  };
}
