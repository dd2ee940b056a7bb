import type { Milliseconds, NodeId } from '../../harness/node/node.ts';
import type { Signed } from '../../harness/node/signing.ts';
import type { PbftPrepare, PbftRequest } from '../pbft/messages.ts';
import { configFor, type PbftConfig } from '../pbft/state.ts';
import type {
  CheckpointVote,
  PreparedCertificate,
  ServiceState,
  StableCheckpoint,
  ViewPrePrepare,
} from './messages.ts';
import type { Mutable } from '../../base/utility-types.ts';

/** The part of a replica's state that the view change uses. */
export interface ViewChangeState {
  /** The number of replicas `n` = 3f + 1, `f`, and `quorum` = 2f + 1. */
  readonly config: PbftConfig;
  /** The view that this replica is in, or is changing to. */
  view: number;
  /** Normal operation is suspended while this is `changing`. */
  status: 'normal' | 'changing';
  /** The last stable checkpoint. */
  readonly checkpoint: StableCheckpoint;
  /** For each sequence number above the checkpoint that prepared here, the certificate from the latest view. */
  readonly prepared: readonly PreparedCertificate[];
  readonly lastExecuted: number;
  /** The duration of the next timer. Executing a new request resets it. */
  timeoutMs: Milliseconds;
  /** The duration of the running timer, or null if it is stopped. */
  readonly timerMs: Milliseconds | null;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/** The messages for one view and sequence number. */
export interface Slot {
  readonly view: number;
  readonly seq: number;
  phase: 'waiting' | 'pre-prepared' | 'prepared' | 'committed';
  prePrepare: Signed<ViewPrePrepare> | null;
  readonly prepares: Record<NodeId, Signed<PbftPrepare>>;
  /** Digests by replica. */
  readonly commits: Record<NodeId, string>;
}

/** The whole state, including that of the supplied normal operation. */
export interface Replica extends Mutable<ViewChangeState>, ServiceState {
  /** The last sequence number assigned by this replica, or by the NEW-VIEW. */
  seq: number;
  /** Keyed by view and sequence number. Includes messages that arrived early. */
  slots: Record<string, Slot>;
  /** Each client's request that has not been executed. */
  pending: Record<NodeId, Signed<PbftRequest>>;
  /** Checkpoints that are not stable yet, by sequence number. */
  unstable: Record<number, { service: ServiceState | null; readonly votes: Record<NodeId, Signed<CheckpointVote>> }>;
}

export const INITIAL_TIMEOUT_MS = 200;

/** The checkpoint before the first request, which needs no proof. */
export function initialCheckpoint(): StableCheckpoint {
  return { seq: 0, service: { machine: {}, sessions: {} }, proof: [] };
}

export function freshReplica(n: number): Replica {
  return {
    config: configFor(n),
    view: 0,
    status: 'normal',
    checkpoint: initialCheckpoint(),
    prepared: [],
    lastExecuted: 0,
    timeoutMs: INITIAL_TIMEOUT_MS,
    timerMs: null,
    seq: 0,
    slots: {},
    pending: {},
    unstable: {},
    machine: {},
    sessions: {},
    own: {},
  };
}
