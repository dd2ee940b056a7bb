import type { Eventually } from '../../harness/node/eventually.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed, SigningContext } from '../../harness/node/signing.ts';
import type { PbftCommit, PbftPrepare, PbftReply, PbftRequest, PrePrepare } from './messages.ts';
import type { PbftClientState, PbftState } from './state.ts';

/** What the part may use. A replica's `peers` are the other replicas, and it may also send to clients. A client's `peers` are all replicas. */
export interface PbftContext extends SigningContext {
  /** The primary of a view: S1 leads view 0, S2 view 1, and so round and round. Castro & Liskov 1999, §4. */
  primaryOf(view: number): NodeId;
  /** Executes a request at this sequence number: changes the machine, and returns the result for the client. */
  execute(seq: number, request: PbftRequest): Plain;
}

/** Task 17: the normal case of PBFT. Castro & Liskov 1999, §4.1, §4.2. Messages have the right shape, but anything in them may be a lie. */
export interface PbftPart {
  /** A client's request arrives, from the client or from another replica. */
  onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): Eventually<void>;
  onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): Eventually<void>;
  onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): Eventually<void>;
  onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): Eventually<void>;
  /** At the client, while `state.request` is under way: returns its result as soon as that is certain, and undefined before. */
  onReply(
    state: PbftClientState,
    message: Signed<PbftReply>,
    ctx: PbftContext,
  ): Eventually<{ readonly result: Plain } | undefined>;
}

export interface PbftParts {
  readonly pbft: PbftPart;
}
