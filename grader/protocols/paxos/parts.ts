import type { Context, NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Eventually } from '../../harness/node/eventually.ts';
import type { Accept, Accepted, Nack, PaxosMessage, Prepare, PromiseReply } from './messages.ts';
import type { AcceptorState, Ballot, Promised, ProposerState } from './state.ts';

/** The context passed to Paxos handlers. For a proposer, `peers` are the acceptors. */
export interface PaxosContext extends Context {
  /** Compares ballots using task 11's `compareBallots`. */
  compare(a: Ballot, b: Ballot): number;
  send(to: NodeId, message: PaxosMessage): void;
}

/** A reply with its sender and the request that it answers. */
export interface From<Request, Reply> {
  readonly from: NodeId;
  readonly request: Request;
  readonly reply: Reply;
}

/** Task 11: ballots, and phase 1. Paxos Made Simple §2.2. */
export interface PreparePart {
  /** Returns a negative number if `a` is lower than `b`, a positive number if it is higher, and 0 if they are equal. */
  compareBallots(a: Ballot, b: Ballot): number;
  /** Returns a ballot above `highest` that is unique to this proposer. `id` is C1 to C99; in Multi-Paxos, S1 to S99. */
  nextBallot(highest: Ballot | null, id: NodeId): Ballot;
  /**
   * Starts phase 1 with a new ballot. Called when there is a value to propose, and when the `retry` timer fires. Code
   * that uses `ctx.rpc` may return the promises here, as `onPromise` does.
   */
  startPrepare(state: ProposerState, ctx: PaxosContext): Eventually<void> | Eventually<readonly Promised[] | undefined>;
  /** Handles a prepare. Returns the reply, or undefined to stay silent or after calling `ctx.reply`. */
  onPrepare(state: AcceptorState, message: Prepare, ctx: PaxosContext): Eventually<PromiseReply | Nack | undefined>;
  /**
   * Handles a promise, which may be late or duplicated. Returns all promises for the current ballot if this one
   * completes a majority; otherwise undefined.
   */
  onPromise(
    state: ProposerState,
    answer: From<Prepare, PromiseReply>,
    ctx: PaxosContext,
  ): Eventually<readonly Promised[] | undefined>;
  /** Handles the rejection of a prepare or an accept request. */
  onNack(state: ProposerState, answer: From<Prepare | Accept, Nack>, ctx: PaxosContext): Eventually<void>;
}

/** Task 12: phase 2, and learning. Paxos Made Simple §2.2, §2.3. */
export interface AcceptPart {
  /**
   * Returns the value to propose, given a majority's promises. Uses `state.proposal` only if no promise reports a
   * value.
   */
  chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain;
  /** Starts phase 2. Called once a majority has promised the current ballot. */
  startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Eventually<void>;
  /** Handles an accept request. Returns the reply, or undefined to stay silent or after calling `ctx.reply`. */
  onAccept(state: AcceptorState, message: Accept, ctx: PaxosContext): Eventually<Accepted | Nack | undefined>;
  /** Handles an acceptor's vote. When a value is chosen, stores it in `state.chosen` and calls `ctx.decide` once. */
  onAccepted(
    state: ProposerState,
    vote: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
    ctx: PaxosContext,
  ): Eventually<void>;
}

/** The task modules that form a Paxos node. */
export interface PaxosParts {
  readonly prepare: PreparePart;
  readonly accept: AcceptPart;
}
