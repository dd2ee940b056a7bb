import type { NodeId, RequestId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import type { PbftRequest } from './messages.ts';

/** Cluster parameters known to all nodes. They are part of the state so that a test can override them. */
export interface PbftConfig {
  /** Number of replicas: S1, S2, ..., Sn. */
  readonly n: number;
  /** Maximum number of faulty replicas. */
  readonly f: number;
  /** Number of votes in a certificate: 2f + 1 when n = 3f + 1. */
  readonly quorum: number;
}

/** State of a replica: S1, S2, ... Castro & Liskov 1999, §4. */
export interface PbftState {
  config: PbftConfig;
  /** The view number; its primary is `ctx.primaryOf(view)`. It never changes, because this task has no view changes. */
  view: number;
  /** The last sequence number that this replica has given to a request, as primary; 0 before the first. */
  seq: number;
  /** The watermarks h and H: a backup accepts sequence numbers n with `low` < n ≤ `high`. §4.2. */
  low: number;
  high: number;
  /** The messages that this replica has accepted and received. Task 17 may store any plain data here. */
  log: Record<string, unknown>;
  /** The highest sequence number up to which everything is executed; 0 before the first. */
  lastExecuted: number;
  /** The last reply to each client, in any plain shape. */
  sessions: Record<NodeId, unknown>;
  /** The state machine's data; `ctx.execute` changes it. */
  machine: Record<string, Plain>;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/** State of a client: C1, C2, ... */
export interface PbftClientState {
  config: PbftConfig;
  /** The timestamp of its last request; 0 before the first. */
  timestamp: number;
  /** The pending request, or null. */
  request: Signed<PbftRequest> | null;
  /** Replies to the pending request, as any plain data. Cleared for each new request. */
  replies: Record<string, unknown>;
  /** The id of the `Invoke` call that awaits the result. */
  waiting: RequestId | null;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/** Returns the largest tolerable `f` and the smallest safe quorum for `n` replicas. */
export function configFor(n: number): PbftConfig {
  const f = Math.floor((n - 1) / 3);
  return { n, f, quorum: Math.floor((n + f) / 2) + 1 };
}

/** The distance between the watermarks, K in the paper. */
const WINDOW = 100;

export function freshReplica(n: number): PbftState {
  return {
    config: configFor(n),
    view: 0,
    seq: 0,
    low: 0,
    high: WINDOW,
    log: {},
    lastExecuted: 0,
    sessions: {},
    machine: {},
    own: {},
  };
}

export function freshPbftClient(n: number): PbftClientState {
  return { config: configFor(n), timestamp: 0, request: null, replies: {}, waiting: null, own: {} };
}
