import type { Plain } from '../../harness/node/plain.ts';
import type { Ballot } from './state.ts';

/** Phase 1a: asks an acceptor to promise not to accept any ballot below `n`. Paxos Made Simple §2.2. */
export interface Prepare {
  readonly type: 'prepare';
  readonly n: Ballot;
}

/**
 * Phase 1b: a promise, with the acceptor's highest accepted ballot and its value. Both are null if it has accepted
 * nothing.
 */
export interface PromiseReply {
  readonly type: 'promise';
  /** The ballot of the prepare. */
  readonly n: Ballot;
  readonly acceptedN: Ballot | null;
  readonly acceptedV: Plain;
}

/**
 * Rejects a prepare or an accept request. An acceptor may stay silent instead, but a nack gives the proposer the ballot
 * to beat. Paxos Made Simple §2.2 (end).
 */
export interface Nack {
  readonly type: 'nack';
  /** The rejected ballot. */
  readonly n: Ballot;
  /** The higher ballot that the acceptor has promised. */
  readonly promised: Ballot;
}

/** Phase 2a: asks an acceptor to accept `v` under ballot `n`, which a majority has promised. */
export interface Accept {
  readonly type: 'accept';
  readonly n: Ballot;
  readonly v: Plain;
}

/** Phase 2b: confirms that `v` was accepted under ballot `n`. */
export interface Accepted {
  readonly type: 'accepted';
  readonly n: Ballot;
  readonly v: Plain;
}

export type PaxosMessage = Prepare | Accept;
export type PaxosReply = PromiseReply | Nack | Accepted;

/** A client's request to propose a value. The reply contains the chosen value, which may differ. */
export interface Propose {
  readonly propose: Plain;
}

export interface ProposeReply {
  readonly chosen: Plain;
}
