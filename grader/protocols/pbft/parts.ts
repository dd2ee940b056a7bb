import type { Eventually } from '../../harness/node/eventually.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed, SigningContext } from '../../harness/node/signing.ts';
import type { PbftCommit, PbftPrepare, PbftReply, PbftRequest, PrePrepare } from './messages.ts';
import type { PbftClientState, PbftState } from './state.ts';

/**
 * The context passed to handlers. A replica's `peers` are the other replicas, and it may also send to clients. A
 * client's `peers` are all replicas.
 */
export interface PbftContext extends SigningContext {
  /** Returns the primary of a view, round-robin: S1 for view 0, S2 for view 1, and so on. Castro & Liskov 1999, §4. */
  primaryOf(view: number): NodeId;
  /** Applies a request to the state machine at this sequence number, and returns the result for the client. */
  execute(seq: number, request: PbftRequest): Plain;
}

/**
 * Task 17: the normal case of PBFT. Castro & Liskov 1999, §4.1, §4.2. Messages are well formed, but their contents may
 * be false.
 */
export interface PbftPart {
  /** A client's request arrives, from the client or from another replica. */
  onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): Eventually<void>;
  onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): Eventually<void>;
  onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): Eventually<void>;
  onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): Eventually<void>;
  /**
   * Runs at the client while `state.request` is pending. Returns the result once it is certain, and undefined until
   * then.
   */
  onReply(
    state: PbftClientState,
    message: Signed<PbftReply>,
    ctx: PbftContext,
  ): Eventually<{ readonly result: Plain } | undefined>;
}

/** The task modules that form a PBFT node. */
export interface PbftParts {
  readonly pbft: PbftPart;
}
